package main

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/parser"
)

// draftSample matches a sample in the draft of formats learn. Its groups are the text before the quoted line, that line, and the rest.
var draftSample = regexp.MustCompile(`(?m)^( +- line: )(".*")(\n +means: .*\n)`)

// draftComment matches a comment of that draft, which may quote a kind of line.
var draftComment = regexp.MustCompile(`(?m)^ *#.*`)

// maskSamples masks the payloads and credentials in the samples of a draft, which its author will commit. It drops a sample whose
// meaning that would change.
func maskSamples(draft string) string {
	draft = draftComment.ReplaceAllStringFunc(draft, secrets.Hide)
	mapping := draftSample.ReplaceAllString(draft, "")
	masker := parser.NewMasker(nil)
	return draftSample.ReplaceAllStringFunc(draft, func(sample string) string {
		parts := draftSample.FindStringSubmatch(sample)
		line, _ := strconv.Unquote(parts[2]) // the parser has quoted it
		sample = parts[1] + strconv.Quote(string(masker.Mask([]byte(line)))) + parts[3]

		f, err := parser.ParseFormats("the draft", []byte(mapping+sample))
		if err != nil || slices.ContainsFunc(f.Try(), func(t parser.Trial) bool { return len(t.Problems) > 0 }) {
			return ""
		}
		return sample
	})
}
