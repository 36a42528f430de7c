package contract

// An asyncText words a rule for AsyncStorageWrites of etcd's raft. There a Ready is never advanced, and its messages leave at
// once: one of them carries the writes, and only its Responses must wait. An empty field leaves the rule's own.
type asyncText struct{ call, says, step string }

var asyncTexts = map[string]asyncText{
	sentBeforeStored.Name: {
		call: "Message.Responses",
		step: "Deliver the Responses of a MsgStorageAppend only after its Snapshot, Entries, Term and Vote are durable",
	},
	entriesNotStored.Name: {
		call: "Message.Entries",
		step: "Append the Entries of each MsgStorageAppend to Config.Storage before delivering its Responses. " +
			"If you do, check Storage.LastIndex and Storage.Term",
	},
	snapshotNotStored.Name: {
		call: "Message.Snapshot",
		step: "Install the Snapshot of a MsgStorageAppend in Config.Storage before delivering its Responses. " +
			"If you do, check that Storage.LastIndex and Storage.Term cover it",
	},
	hardStateNotStored.Name: {
		call: "MsgStorageAppend",
		says: "{Node} reported term {term} and vote {vote} as stored, but Storage kept term {storedTerm} and vote {storedVote}",
		step: "Save the Term, Vote and Commit of each MsgStorageAppend that has them, and return them from Storage.InitialState",
	},
	doubleVote.Name: {
		call: "MsgStorageAppend",
		step: "Save the Term and Vote of a MsgStorageAppend before delivering its Responses, " +
			"and return them from Storage.InitialState after a restart",
	},
}

// worded returns the rule in the words that fit the loop of n.
func (n *node) worded(rule *libraryRule) *libraryRule {
	text, ok := asyncTexts[rule.Name]
	if !ok || !n.IsAsync {
		return rule
	}

	r := rule.advising(text.step)
	r.call = text.call
	r.Docs = "Config.AsyncStorageWrites"
	if text.says != "" {
		r.Says = text.says
	}
	return r
}
