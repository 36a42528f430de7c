package guess

import (
	"bytes"
	"regexp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A program that logs its messages with etcd raft's DescribeMessage reports the errors
// of its transport in its own words, and names the peer as the messages do:
//
//	send 1->b MsgApp Term:2 Log:2/7 Commit:7
//	failed to send message to b: dial tcp 10.0.0.11:2380: connect: connection refused
//	cannot step message from peer 2: raft proposal dropped

var peerFailureText = regexp.MustCompile(`(?i)\b(?:(send|sending|deliver|dial|connect)\b[^:]{0,40}?\bto|(?:step|stepping|process|processing)\b[^:]{0,40}?\bfrom) (peer |node |member )?([0-9a-f]{1,16})[:,] +(\S.*)`)

// addPeerFailure adds an item for a line if it reports that a message to or
// from a peer failed. It counts only in a log that prints messages.
func (p *Reader) addPeerFailure(l *unknownLine) {
	rec := l.Record
	m := peerFailureText.FindSubmatch(l.head())
	if m == nil {
		return
	}

	hex, _ := ascii.ReadHex(m[3])
	id := model.NodeID(hex)
	if n, isDecimal := ascii.ParseUint(m[3]); isDecimal && len(m[2]) > 0 && len(m[3]) < 16 {
		id = model.NodeID(n)
	}

	it := item.Item{Row: -1, Role: item.PeerFailure, Dialect: dialect.Describe, Envelope: rec.Envelope, Guess: rec.Guess, Zone: rec.Zone}
	e := &it.Event
	e.Time, e.Writer = rec.Time, rec.Writer
	switch {
	case len(m[1]) > 0:
		e.Kind, e.Peer, e.Set = model.SendFailed, id, model.HasPeer
	case bytes.Contains(m[4], []byte("proposal dropped")):
		e.Kind, e.From, e.Type, e.Set = model.StepFailed, id, model.MsgProp, model.HasFrom|model.HasType
	default:
		e.Kind, e.From, e.Set = model.StepFailed, id, model.HasFrom
	}

	p.SetGroup(e, rec)
	p.SetText(e, m[4])
	p.Extra = append(p.Extra, it)
}

var missingAddressText = regexp.MustCompile(`(?i)\b(?:no|unknown|missing) address (?:for|of) (?:peer|node|member) ([1-9][0-9]*)\b`)

// addMissingAddress adds an item for a line such as "no address for peer 8, dropping message".
func (p *Reader) addMissingAddress(l *unknownLine) {
	m := missingAddressText.FindSubmatch(l.head())
	if m == nil {
		return
	}

	peer, _ := ascii.ParseUint(m[1])
	it := item.Item{Row: -1, Role: item.MissingAddress, Dialect: dialect.ReadyLoop}
	it.Event = model.Event{Kind: model.SendFailed, Set: model.HasPeer, Progress: model.Progress{Peer: model.NodeID(peer)}}
	it.CopyEnvelope(l.Record)
	p.SetText(&it.Event, l.Msg)
	p.Extra = append(p.Extra, it)
}
