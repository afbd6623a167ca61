package apivalidation

import (
	"fmt"
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

// Every spelling that the operator understands is accepted.
var _ = DescribeTable("spellings of", func(ctx SpecContext, field string, r rule, with func(...string) []change) {
	file, err := os.ReadFile("../../pkg/input/testdata/spellings.yaml")
	Expect(err).NotTo(HaveOccurred())
	var table map[string][]struct{ Text, Means string }
	Expect(yaml.Unmarshal(file, &table)).To(Succeed())
	Expect(table[field]).NotTo(BeEmpty())
	try := r.prepare(ctx)
	for _, spelling := range table[field] {
		if spelling.Means != "" {
			Expect(try(with(fmt.Sprintf("%s: %q", field, spelling.Text))[0])).To(Succeed(), "%s", spelling.Text)
		}
	}
},
	Entry("a time zone", "timeZone", rule{manifest: guestCluster}, setups),
	Entry("a locale", "locale", rule{manifest: guestCluster}, setups),
	Entry("an organizational unit", "organizationalUnit", rule{manifest: clustered}, func(texts ...string) []change {
		return failovers("domain: {" + texts[0] + "}")
	}),
)
