package main

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// A report gives the same diagnosis in any encoding that it declares, and whatever precedes its root.
func TestJUnitForms(t *testing.T) {
	var output bytes.Buffer
	if err := xml.EscapeText(&output, readUnpacked(t, releasedStatements+"/statements/own-text-h3.log.gz")); err != nil {
		t.Fatal(err)
	}
	root := fmt.Sprintf(`<testsuite name="raft" tests="1"><testcase name="writes"><failure message="délai dépassé">délai dépassé</failure>`+
		`<system-out>%s</system-out></testcase></testsuite>`, strings.ReplaceAll(output.String(), "&#xA;", "\n"))

	declare := func(name string) string { return `<?xml version="1.0" encoding="` + name + `"?>` + "\n" }
	long := func(size int) string { return strings.Repeat("a line of a licence\n", size/20) }

	for name, c := range map[string]struct {
		prolog   string
		encoding encoding.Encoding
	}{
		"Latin-1":                   {declare("ISO-8859-1"), charmap.ISO8859_1},
		"Windows-1252":              {declare("windows-1252"), charmap.Windows1252},
		"UTF-16":                    {declare("UTF-16"), unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)},
		"UTF-16BE without its mark": {declare("UTF-16BE"), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)},
		"UTF-8 declared as UTF-16":  {declare("utf-16"), unicode.UTF8},
		"a comment":                 {declare("UTF-8") + "<!--" + long(8<<10) + "-->\n", unicode.UTF8},
		"a longer comment":          {declare("ISO-8859-1") + "<!--" + long(100<<10) + "-->\n", charmap.ISO8859_1},
		"a DOCTYPE":                 {"<!DOCTYPE testsuite [\n" + strings.Repeat("<!ELEMENT testcase ANY>\n", 1000) + "]>\n", unicode.UTF8},
		"a processing instruction":  {"<?style " + long(20<<10) + "?>\n", unicode.UTF8},
	} {
		t.Run(name, func(t *testing.T) {
			report, err := c.encoding.NewEncoder().Bytes([]byte(c.prolog + root))
			if err != nil {
				t.Fatal(err)
			}
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, "report.xml"), report, 0o666); err != nil {
				t.Fatal(err)
			}

			for _, input := range []string{"report.xml", ".", "-"} {
				result := Run(t, dir, report, "analyze", input)
				if out := string(result.Out); result.Code != 1 || !strings.Contains(out, "H3 no delivery") || !strings.Contains(out, "délai dépassé") {
					t.Errorf("%s: got exit code %d: %s%s", input, result.Code, out, result.Err)
				}
			}
		})
	}
}
