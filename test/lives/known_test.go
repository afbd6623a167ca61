package lives_test

// known has the kinds of findings that are not fixed yet, as regular expressions, each with its cause. They fail no test.
var known = map[string]string{}
