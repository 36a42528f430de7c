package mcpserver

import (
	"context"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

const mappingHelp = `The tool prompt describes an exact mapping for any wording. To correct single words, pass this YAML as mapping:
fields:
  texts: {TEXT: STAGE}  # append_sent, append_received, response_sent, response_received, likewise for empty_append, accept and rejection;
                        # proposing, proposed, committed, applied, progress, state, ignore
  types: {VALUE: TYPE}  # AppendEntries, AppendEntriesResponse, accept, rejection, RequestVote, RequestVoteResponse, Heartbeat
  keys: {KEY: MEANING}  # node, peer, from, to, type, term, prev_log_index, entries, commit, success, reject, index, match, ignore
  nodes: {SECOND_NAME: NAME}
`

// formats replies with the table of raftdiag formats.
func (s *Server) formats(ctx context.Context, in selection) (string, error) {
	r, err := s.read(ctx, in) // which also teaches the redactor
	if err != nil {
		return "", err
	}
	defer r.Close()

	list, reading := parser.TableOf(parser.Cover(ctx, nil, parser.Options{Held: r.held, Formats: r.formats}, 0))
	if len(list) == 0 {
		return "Built-in rules match all lines of these logs, so there is nothing to map.", nil
	}

	const sampleRunes = 240
	var b strings.Builder
	b.WriteString(report.Safe(s.hide(reading.Describe(list))) + "\n" + mappingHelp + "Kinds of line, the most frequent first:\n")
	for i, x := range list {
		row := fmt.Sprintf("%d x %s\n", x.Lines, report.Safe(s.hide(x.Describe())))
		x.Sample = s.hide(s.mask(r.Result, x.Sample)) // before it is cut, which could hide a name from the redactor
		for _, detail := range x.Details(sampleRunes) {
			if !strings.HasPrefix(detail, "sample") {
				detail = s.hide(detail)
			}
			row += "  " + report.Safe(detail) + "\n"
		}

		if b.Len()+len(row) > linesBudget {
			fmt.Fprintf(&b, "... %d less frequent kinds omitted; digest lists them\n", len(list)-i)
			break
		}
		b.WriteString(row)
	}
	return b.String(), nil
}

// chooseFormats returns the server's formats with the mapping of a call.
func (s *Server) chooseFormats(in selection) (*parser.Described, error) {
	if in.Mapping == "" {
		return s.options.Formats, nil
	}
	return s.options.Formats.WithMapping("mapping", []byte(in.Mapping))
}
