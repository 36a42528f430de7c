package envelope

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// talosOpens are the first bytes of the facilities and of a node's address.
const talosOpens = "kud" + ascii.Digits

// readTalosKernelLog strips the header of "talosctl dmesg": the node, which a support bundle omits, the facility, the
// priority and the time. The priority is ignored, since Talos logs all its own messages as warnings.
//
//	10.0.0.1: user: warning: [2025-04-05T06:00:08.000000000Z]: [talos] service[etcd](Running): Health check successful
func readTalosKernelLog(p *Reader, r *Record) bool {
	s := r.Msg
	at := bytes.Index(s[:min(len(s), 72)], []byte(": [20"))
	if at < 0 || r.Time != model.NoStamp || strings.IndexByte(talosOpens, s[0]) < 0 {
		return false
	}

	head := bytes.Fields(s[:at])
	if n := len(head); n < 2 || n > 3 || !slices.Contains([]string{"kern:", "user:", "daemon:"}, string(head[n-2])) {
		return false
	}

	t, n := p.clock.Read(s[at+3:])
	rest := s[at+3+n:]
	if n == 0 || !ascii.HasPrefix(rest, "]: ") {
		return false
	}
	if len(head) == 3 && r.Writer == "" {
		r.Writer = p.names.String(bytes.TrimSuffix(head[0], []byte(":")))
	}

	r.setTime(t)
	r.Msg = rest[3:]
	return true
}
