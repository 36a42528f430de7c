//go:build long

package main

// The adapter knows only where the program says that its transport begins and ends. The probes of run --trace see the send
// itself: a message that ends before it is H1 or H2, and one that ends after it is H3, also in the receiver's own code.

// A probedTruth is what a correct diagnosis says with those probes.
type probedTruth struct {
	truth        // replaces that of the run, unless it is zero
	code  string // is part of the line that the answer must name
}

// probedTruths are by the name of the run.
var probedTruths = map[string]probedTruth{
	"etcd-no-send":    {code: "range rd.Messages[:0]"},
	"etcd-no-step":    {code: "if true { return }"},
	"etcd-wrong-path": {code: "client.Post("},
	"etcd-drop-prop":  {code: "{ continue }"},

	// H1.
	"etcd-drop-app":          {code: "{ continue }"},
	"etcd-drop-app-late":     {code: "{ continue }"},
	"etcd-drop-app-to-one":   {code: "{ continue }"},
	"etcd-snapshot-not-sent": {code: "{ continue }"},
	"etcd-queue-not-read":    {code: "appends <- m"},
	"etcd-lose-app":          {down("no-broadcast", "leader"), "{ return nil }"},
	"etcd-lose-app-late":     {down("no-broadcast", "leader"), "{ return nil }"},
	"etcd-no-address":        {impaired("no-broadcast", "leader 3"), "return"},
	"etcd-member-no-address": {impaired("no-broadcast", "leader 4"), "return"},

	// H2.
	"etcd-drop-resp":      {code: "{ continue }"},
	"etcd-drop-resp-late": {code: "{ continue }"},
	"etcd-select-drops":   {code: "default:"},
	"etcd-lose-resp":      {down("no-response", "followers"), "{ return nil }"},

	// H3, at the sender.
	"etcd-app-refused":        {code: "client.Post("},
	"etcd-snapshot-too-large": {code: "client.Post("},

	// H3, at the receiver.
	"etcd-app-not-stepped":        {down("no-delivery", "followers").mayName("leader"), "{ return }"},
	"etcd-app-not-stepped-on-one": {impaired("no-delivery", "3").mayName("leader"), "{ return }"},
	"etcd-resp-not-stepped":       {down("no-delivery", "leader").mayName("followers"), "{ return }"},
	"etcd-resp-not-stepped-late":  {down("no-delivery", "leader").mayName("followers"), "{ return }"},
	"etcd-snapshot-not-stepped":   {impaired("no-delivery", "stopped").mayName("leader"), "{ return }"},
}

// probedBugs need the probes, and have no stored recording.
var probedBugs = []run{
	{name: "etcd-queue-not-read", why: "MsgApp goes to a queue of its own, which nothing reads.",
		edits: append(before("transport.go", "select {", "if m.Type == raftpb.MsgApp { appends <- m; return }"),
			before("transport.go", "var client =", "var appends = make(chan raftpb.Message, 4096)")...),
		shows: stuckAtBoot, truth: down("no-broadcast", "leader")},
	{name: "etcd-select-drops", why: "MsgAppResp is offered to a channel that is never ready.",
		edits: replace("transport.go", "select {\n\tcase p.queue <- m:",
			"queue := p.queue\nif m.Type == raftpb.MsgAppResp { queue = nil }\nselect {\ncase queue <- m:"),
		shows: stuckAtBoot, truth: down("no-response", "followers")},
	{name: "etcd-app-refused", why: "MsgApp is posted to a path that the receiver does not serve.",
		edits: etcdInTransit(`if m.Type == raftpb.MsgApp { addr += "/append" }`),
		shows: stuckAtBoot, truth: down("no-delivery", "all")},
}
