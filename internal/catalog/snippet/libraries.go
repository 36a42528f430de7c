package snippet

import (
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A Library says how a program on a Raft library logs the statements.
type Library struct {
	Language string
	Guide    string // the topic of raftdiag explain logging, if it is not the language

	Code   map[*stage.Stage]string // in place of [Code]
	Hidden []*stage.Stage          // the library has no hook for them
}

// ForLibrary returns the zero value for any other system. hasHelper says that the program logs through hashicorptrace or raft_log.rs.
func ForLibrary(system model.System, hasHelper bool) Library {
	switch system {
	case model.EtcdRaft:
		return Library{Language: "go", Guide: string(system), Code: codeOfMessages(Etcd)}

	case model.HashicorpRaft:
		const newRaft = "r, err := hashicorptrace.NewRaft(config, fsm, logs, stable, snapshots,\n\ttransport, nil)"
		l := Library{Language: "go", Guide: string(system), Hidden: []*stage.Stage{stage.Progress, stage.Committed, stage.Proposed},
			Code: map[*stage.Stage]string{stage.Sending: newRaft, stage.Received: newRaft}}
		if hasHelper {
			l.Code[stage.Proposing], l.Code[stage.ProposalDone] = "hashicorptrace.Proposing(r)", "hashicorptrace.ProposalDone(r, future.Index())"
		}
		return l

	case model.RaftRs:
		if hasHelper {
			return Library{Language: "rust", Guide: "raft-rs-module", Code: raftLogCalls}
		}
		return Library{Language: "rust", Guide: string(system), Code: codeOfMessages(raftRs)}

	case "openraft": // its own debug lines are read
		return Library{Language: "rust", Guide: string(system), Hidden: stage.All}
	}
	return Library{}
}

func codeOfMessages(write func(*stage.Stage) string) map[*stage.Stage]string {
	code := map[*stage.Stage]string{}
	for _, s := range stage.All {
		if s.HasMessage() {
			code[s] = write(s)
		}
	}
	return code
}

// raftRs is [Etcd] for raft-rs. header is the function in its guide.
func raftRs(s *stage.Stage) string {
	return `info!("` + s.Text + ` node={id} raft={}", header(&m));`
}

const raftLogReady = "raft_log::ready(group, &node, &ready);"

var raftLogCalls = map[*stage.Stage]string{
	stage.Starting:     "raft_log::started(group, &node);",
	stage.Sending:      raftLogReady,
	stage.Received:     "raft_log::received(group, &message);",
	stage.Proposing:    "raft_log::proposing(group, data.len());",
	stage.Progress:     raftLogReady,
	stage.Committed:    "raft_log::light_ready(group, &light);",
	stage.Proposed:     "raft_log::proposed(group, node.raft.raft_log.last_index());",
	stage.ProposalDone: "raft_log::proposal_done(group, index);",
	stage.Applied:      "raft_log::applied(group, entry.index);",
	stage.RoleChanged:  raftLogReady,
}
