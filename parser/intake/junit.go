package intake

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"path"
	"strings"
)

// A CI artifact often has a JUnit report beside the logs. Reports are read only from folders, so an archive whose report may have
// a failed test was not read in full.

func isXML(name string) bool { return strings.EqualFold(path.Ext(name), ".xml") }

// noteReport takes an XML member of an archive.
func (f *Found) noteReport(name string, r io.Reader) {
	if f.unread == nil && mayHaveFailedTest(r) {
		f.unread = fmt.Errorf("its JUnit report %s is cut or may have a failed test (hint: unpack it and pass the directory)", name)
	}
}

func (f *Found) noteZippedReport(name string, member *zip.File) {
	if !isXML(name) {
		return
	}

	if in, err := member.Open(); err == nil { // like any other member, one that cannot be opened is only counted
		defer in.Close()
		f.noteReport(name, in)
	}
}

func mayHaveFailedTest(r io.Reader) bool {
	const longest = 64 << 20
	text, err := io.ReadAll(io.LimitReader(NewTextReader(r), longest))

	has := func(part string) bool { return bytes.Contains(text, []byte(part)) }
	if !has("<testsuite") || has(`<testsuites name="raftdiag"`) {
		return false
	}

	root := "testsuite>"
	if has("<testsuites") {
		root = "testsuites>"
	}
	isWhole := has("</"+root) || !has("<testcase") && bytes.HasSuffix(bytes.TrimSpace(text), []byte("/>"))
	return err != nil || !isWhole || has("<failure") || has("<error")
}
