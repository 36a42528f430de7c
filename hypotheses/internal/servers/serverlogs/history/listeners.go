package history

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// listeningPort marks a line whose text and count are a host and a port that its node listens on.
const listeningPort = "listening port"

// markWrongPorts turns a refused connection into an error of the caller, if its voter list has a port that the voter does not
// listen on. Such a refusal does not show that the voter is down. A port may be forwarded, so it is not wrong if a node
// found a leader with that address in its list. The facts must still be in log order.
func (e *Evidence) markWrongPorts() {
	ports, listed, hasWorked := map[*Member][]string{}, map[*Member][]string{}, map[string]bool{}
	for _, f := range e.Facts {
		switch {
		case f.What() == listeningPort:
			ports[f.By] = append(ports[f.By], strconv.FormatUint(f.Count, 10))
		case f.Sign == model.StartedUp:
			delete(listed, f.By)
		case f.Sign == model.Membership && f.Symptom != nil:
			for _, m := range f.Symptom.Members {
				listed[f.By] = append(listed[f.By], m.Words...)
			}
		case f.Sign == model.RoleTaken && f.ShowsLeader():
			for _, word := range listed[f.By] {
				hasWorked[word] = true
			}
			delete(listed, f.By)
		}
	}

	for _, f := range e.Facts {
		isWrong := func(word string) bool {
			port, open := word[strings.LastIndexByte(word, ':')+1:], ports[f.About]
			if open == nil && slices.ContainsFunc(f.By.Aliases, func(own string) bool { return strings.HasSuffix(own, ":"+port) }) {
				open = ports[f.By] // without the voter's log, the caller's own entry shows the same mistake
			}
			isUntried := KindOf(word) == AddressAlias && slices.Contains(listed[f.By], word) && !hasWorked[word]
			return isUntried && open != nil && !slices.Contains(open, port)
		}
		if f.Sign == model.LinkDown && f.Trouble == model.Refused && len(ports) > 0 && slices.ContainsFunc(f.Symptom.Peer, isWrong) {
			f.blameCaller("wrong-port")
		}
	}
}

// markWrongNames does the same for a name that does not resolve while its voter starts to listen under another name. Any other
// failure to resolve a starting node is routine, since a container's name appears with it.
func (e *Evidence) markWrongNames() {
	const within = model.Stamp(2 * time.Second) // callers retry every second
	listeners := map[*Member][]*Fact{}
	for _, f := range e.Facts {
		if f.What() == listeningPort {
			listeners[f.By] = append(listeners[f.By], f)
		}
	}

	for _, f := range e.Facts {
		own := listeners[f.About]
		if len(own) == 0 || f.Sign != model.LinkDown || f.What() != "host name" {
			continue
		}
		mayBeMeant := func(l *Fact) bool {
			label, _, _ := strings.Cut(l.Text, ".")
			_, err := netip.ParseAddr(l.Text)
			return err == nil || strings.HasPrefix(f.Symptom.Peer[0], label)
		}
		isConcurrent := func(l *Fact) bool { return InRange(l.At, f.At-within, f.End+within) }
		if !slices.ContainsFunc(own, mayBeMeant) && slices.ContainsFunc(own, isConcurrent) {
			f.blameCaller("wrong-name")
		}
	}
}

// blameCaller makes a failed connection raise a condition of the node that logged it.
func (f *Fact) blameCaller(condition string) {
	line, symptom := *f.Sighting, *f.Symptom
	line.Symptom, symptom.Condition, symptom.What, symptom.Peer = &symptom, condition, "voter address", nil
	f.Sighting, f.Sign, f.Trouble, f.About = &line, model.JoinFailed, model.NoTrouble, nil
}

// dropEarlySelfDials drops a node's refused connections to itself from before it listens. A starting Kafka node asks any
// voter for the leader, and nothing would ever end that error.
func (e *Evidence) dropEarlySelfDials() {
	const lag = model.Stamp(time.Second) // another thread logs the refusal
	listensAt := map[*Member]model.Stamp{}
	for _, f := range e.Facts {
		if f.What() == listeningPort {
			listensAt[f.By] = max(listensAt[f.By], f.End+lag)
		}
	}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		return f.Trouble == model.Refused && f.About == f.By && f.End < listensAt[f.By]
	})
}
