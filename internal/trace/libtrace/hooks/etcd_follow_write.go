//go:build ignore

package hooks

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

const (
	raftdiagMostPending = 4096 // items of a node; more are written before the next pulse
	raftdiagMostGroups  = 64   // lines that a flush fills at a time
)

// These are set while the program's packages are initialized.
var (
	raftdiagIsProbed bool
	raftdiagUnread   string
)

// RaftdiagProbed turns the following on. Each file with probes calls it, and names the fields of Ready that no line reads.
//
//go:norace
func RaftdiagProbed(unread string) bool {
	raftdiagLock()
	raftdiagIsProbed = true
	raftdiagUnread = unread
	raftdiagFlushPaths = raftdiagFlush
	raftdiagUnlock()
	return true
}

// raftdiagFollow returns the follower of a new node, or nil in a program without probes.
//
//go:norace
func raftdiagFollow(n *raftdiagNode) *raftdiagFollower {
	raftdiagLock()
	defer raftdiagUnlock()
	if !raftdiagIsProbed {
		return nil
	}

	raftdiagFollowers = &raftdiagFollower{next: raftdiagFollowers, node: n, labels: raftdiagLabels()}
	n.file.writeCall(0, n.openRecord("probed").text("unread", raftdiagUnread))
	return raftdiagFollowers
}

// RaftdiagFlush is deferred by each test, which may be shorter than a pulse.
func RaftdiagFlush() { raftdiagFlush(true) }

//go:norace
func raftdiagFlush(isFinal bool) {
	isSimulated := host.IsClockSimulated()
	raftdiagLock()
	defer raftdiagUnlock()

	unknown := raftdiagUnknownSoFar()
	if !isFinal {
		unknown = raftdiagEndRound()
	}

	for link := &raftdiagFollowers; *link != nil; {
		f := *link
		if f.isOver() {
			*link = f.next
			f.pending = nil
			continue
		}
		link = &f.next

		// The times of the other clock would not fit the trace.
		if f.node.file.isSimulated == isSimulated {
			f.flush(isFinal)
			f.writeUnknown(unknown)
		}
	}
}

// writeUnknown says that messages were never identified, if there are any. As many of those that seem to wait in a channel or
// a slice may have left it.
//
//go:norace
func (f *raftdiagFollower) writeUnknown(unknown raftdiagUnknown) {
	if unknown.site != "" && !f.node.isStopped {
		b := f.node.openRecord("followed").num("unidentified", uint64(unknown.count))
		f.node.file.writeCall(0, b.key("sites").raw("[").quoted(unknown.site).raw("]"))
	}
}

// A raftdiagGroup is the items of one line, which have the same type, path and errors.
type raftdiagGroup struct {
	first *raftdiagItem
	items raftdiagJSON
}

// flush writes the pending items. Unless it is final, an item first waits for one flush, during which it is usually stepped.
//
//go:norace
func (f *raftdiagFollower) flush(isFinal bool) {
	var groups [raftdiagMostGroups]raftdiagGroup
	used := 0

	for link := &f.pending; *link != nil; {
		item := *link
		if !isFinal && !item.hasWaited && !item.isStepped && !item.isVoid {
			item.hasWaited = true
			link = &item.nextPending
			continue
		}
		*link = item.nextPending
		item.isPending = false
		item.nextPending = nil
		f.pendingCount--

		if item.isVoid {
			continue
		}
		if item.isStepped {
			f.writeStepped(item)
			continue
		}

		f.noteUse(item)

		i := 0
		for i < used && !groups[i].first.isLike(item) {
			i++
		}
		if i == len(groups) {
			f.writeGroups(groups[:])
			i, used = 0, 0
		}
		if i == used {
			groups[i] = raftdiagGroup{first: item}
			used++
		}
		groups[i].items = groups[i].items.comma().item(item.key)
	}
	f.writeGroups(groups[:used])
}

//go:norace
func (item *raftdiagItem) isLike(o *raftdiagItem) bool {
	if item.path != o.path {
		return false
	}

	for i := range item.errors {
		// The text is compared only for commands. That of a message differs in a port, and the first is enough.
		if item.errors[i].site != o.errors[i].site || item.key.isCommand && item.errors[i].text != o.errors[i].text {
			return false
		}
	}
	isOfKind := item.key.kind == o.key.kind && item.key.isCommand == o.key.isCommand
	return isOfKind && item.isInbound == o.isInbound && item.isShared == o.isShared
}

//go:norace
func (f *raftdiagFollower) writeGroups(groups []raftdiagGroup) {
	for _, g := range groups {
		item := g.first
		list := "headers"
		if item.key.isCommand {
			list = "commands"
		}
		b := append(f.node.openRecord("followed").key(list).raw("["), g.items...).raw("]")
		b = b.flag("inbound", item.isInbound).flag("shared", item.isShared)
		b = b.key("sites").raw("[").path(item.path).raw("]")

		if item.errors[0].site != "" {
			b = b.key("errors").raw("[")
			for i := 0; i < len(item.errors) && item.errors[i].site != ""; i++ {
				b = b.comma().raw(`{"site":`).quoted(item.errors[i].site).text("content", item.errors[i].text).raw("}")
			}
			b = b.raw("]")
		}
		f.node.file.writeCall(0, b)
	}
}

// A raftdiagSteppedSite has the types of the stepped messages that have reached a site, as bits.
type raftdiagSteppedSite struct {
	next  *raftdiagSteppedSite
	site  string
	types uint64
}

// writeStepped writes the sites of a stepped message that no stepped message of its type had reached.
//
//go:norace
func (f *raftdiagFollower) writeStepped(item *raftdiagItem) {
	bit := uint64(1) << uint(item.key.kind&63)

	var sites raftdiagJSON
	for p := item.path; p.parent != nil && p.stepped&bit == 0; p = p.parent {
		p.stepped |= bit

		known := f.stepped
		for known != nil && known.site != p.site {
			known = known.next
		}
		if known == nil {
			known = &raftdiagSteppedSite{next: f.stepped, site: p.site}
			f.stepped = known
		}
		if known.types&bit == 0 {
			known.types |= bit
			sites = sites.comma().quoted(p.site)
		}
	}

	if sites != nil {
		b := f.node.openRecord("followed").text("stepped", pb.MessageType_name[item.key.kind])
		f.node.file.writeCall(0, append(b.key("sites").raw("["), sites...).raw("]"))
	}
}

//go:norace
func (b raftdiagJSON) path(p *raftdiagPath) raftdiagJSON {
	if p.parent == nil {
		return b
	}
	b = b.path(p.parent).comma()
	if p.isPlain {
		return b.raw(`"`).raw(p.site).raw(`"`)
	}

	start := len(b)
	b = b.quoted(p.site)
	p.isPlain = len(b)-start == len(p.site)+2
	return b
}

// item adds nothing for the zero key of an undecoded message.
func (b raftdiagJSON) item(k raftdiagKey) raftdiagJSON {
	if k.isCommand {
		return b.uint(k.index)
	}
	if k.to == None {
		return b
	}
	b = b.raw("[").name(pb.MessageType_name[k.kind], "").items(k.from, k.to, k.term, k.logTerm, k.index, k.commit)
	return b.boolean(k.reject).items(k.hint, k.count, k.data).raw("]")
}
