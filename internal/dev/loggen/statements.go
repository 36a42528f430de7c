package loggen

// A statementVoice writes the documented statements, as slog's JSON handler does.
type statementVoice struct{ slogVoice }

func (v statementVoice) boot(w *writer, g *group) {
	v.record(w, g, "starting node").num(`,"term":`, g.term-1).num(`,"last_index":`, g.base).end(`,"voters":[1,2,3]}`)
}

func (v statementVoice) role(w *writer, g *group, _, after string, term uint64, _ int) {
	v.record(w, g, "role changed").str(`,"role":"`).str(after).num(`","term":`, term).end("}")
}

func (v statementVoice) proposed(w *writer, g *group, _, index uint64) {
	v.record(w, g, "proposing").end("}")
	v.record(w, g, "proposed").num(`,"index":`, index).num(`,"term":`, g.term).end("}")
}

// paperNames are in the order of messageNames.
var paperNames = [...]string{"AppendEntries", "AppendEntriesReply", "Heartbeat", "HeartbeatReply", "RequestVote", "RequestVoteReply"}

func (v statementVoice) message(w *writer, g *group, text string, peer int, m *message) {
	v.record(w, g, text).num(`,"peer":`, uint64(peer)).str(`,"type":"`).str(paperNames[m.kind]).num(`","term":`, m.term)
	switch m.kind {
	case app:
		w.num(`,"prev_log_index":`, m.index).num(`,"prev_log_term":`, m.logTerm).num(`,"entries":`, m.entries).num(`,"commit":`, m.commit)
	case appResp:
		w.flag(`,"success":`, !m.reject).num(`,"match":`, m.index)
	case vote:
		w.num(`,"last_log_index":`, m.index).num(`,"last_log_term":`, m.logTerm)
	case voteResp:
		w.flag(`,"granted":`, !m.reject)
	}
	w.end("}")
}

func (v statementVoice) sent(w *writer, g *group, list []message) {
	for i := range list {
		v.message(w, g, "sending message", list[i].to, &list[i])
	}
}

func (v statementVoice) received(w *writer, g *group, m message) {
	v.message(w, g, "received message", m.from, &m)
	if m.kind == appResp {
		match := g.peers[m.from].match
		if !m.reject {
			match = max(match, m.index)
		}
		v.record(w, g, "progress").num(`,"peer":`, uint64(m.from)).num(`,"match":`, match).num(`,"next":`, match+1).end("}")
	}
}

func (v statementVoice) committed(w *writer, g *group, _, last uint64) {
	v.record(w, g, "committed").num(`,"commit":`, last).end("}")
	v.record(w, g, "applied").num(`,"index":`, last).end("}")
}

func (v statementVoice) replied(w *writer, g *group, index uint64, _ int64) {
	v.record(w, g, "proposal done").num(`,"index":`, index).end("}")
}

func (v statementVoice) timedOut(w *writer, g *group, index uint64, _ int64) {
	v.record(w, g, "proposal failed").num(`,"index":`, index).end(`,"error":"context deadline exceeded"}`)
}
