package screen

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// DescribeNode returns a node's summary without its number of events. It may be empty.
func DescribeNode(n *model.NodeState) string {
	first, rest, _ := strings.Cut(n.Summary, "; ")
	if strings.HasSuffix(first, " events") {
		return rest
	}
	return n.Summary
}
