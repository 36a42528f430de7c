# How the structured records were understood. Correct it, and pass it with --format-file.
# docs/STRUCTURED-LOGS.md lists the meanings.
# These keys are not used. Add those that matter to keys: "args.LeaderID", "args.CandidateID"
fields:
  keys:
    'args.Entries': entries
    node: node
    peer: peer
    'args.Term': term
    'args.PrevLogIndex': prev_log_index
    'args.PrevLogTerm': prev_log_term
    'args.LeaderCommit': commit
    'reply.Term': term
    'reply.Success': success
    err: error
    commitIndex: commit
    term: term
    index: index
    matchIndex: match
    nextIndex: next
    role: role
    'args.LastLogIndex': last_index
    'args.LastLogTerm': last_term
    'reply.VoteGranted': granted
  types: {}
  texts:
    'sending AppendEntries': sent
    'received AppendEntries': received
    'sending AppendEntries reply': sent
    'received AppendEntries reply': received
    'failed to send AppendEntries': send_failed
    committed: committed
    'proposed command': proposed
    'updated match index': progress
    'proposal timed out': proposal_timeout
    'role changed': state
    'shutting down': stop
    'sending RequestVote': sent
    'received RequestVote': received
    'sending RequestVote reply': sent
    'received RequestVote reply': received
  samples:
    - line: '{"time":"2026-12-31T01:24:52.025952018Z","level":"DEBUG","msg":"sending
        AppendEntries","node":1,"peer":2,"args":{"Term":1,"LeaderID":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":0}}'
      means: 'sent ?->2 MsgApp Term:1 Log:0/0'
    - line: '{"time":"2026-12-31T01:24:52.026284422Z","level":"DEBUG","msg":"received
        AppendEntries","node":2,"peer":1,"args":{"Term":1,"LeaderID":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":0}}'
      means: 'received 1->? MsgApp Term:1 Log:0/0'
    - line: '{"time":"2026-12-31T01:24:52.026342078Z","level":"DEBUG","msg":"sending
        AppendEntries reply","node":2,"peer":1,"reply":{"Term":1,"Success":true}}'
      means: 'sent ?->1 MsgAppResp Term:1'
    - line: '{"time":"2026-12-31T01:24:52.02640908Z","level":"DEBUG","msg":"received
        AppendEntries reply","node":1,"peer":2,"reply":{"Term":1,"Success":true}}'
      means: 'received 2->? MsgAppResp Term:1'
    - line: '{"time":"2026-12-31T01:24:53.682447653Z","level":"WARN","msg":"failed
        to send AppendEntries","node":1,"peer":2,"err":"rpc timed out"}'
      means: 'sent ?->2 MsgApp "rpc timed out"'
    - line: '{"time":"2026-12-31T01:24:52.159677084Z","level":"INFO","msg":"committed","node":1,"commitIndex":1,"term":1}'
      means: 'committed Commit:1'
    - line: '{"time":"2026-12-31T01:24:52.159456796Z","level":"INFO","msg":"proposed
        command","node":1,"index":1,"term":1,"key":"k0"}'
      means: 'proposed Term:1 Index:1'
    - line: '{"time":"2026-12-31T01:24:52.1596752Z","level":"DEBUG","msg":"updated
        match index","node":1,"peer":2,"matchIndex":1,"nextIndex":2}'
      means: 'progress Peer:2 Match:1 Next:2'
    - line: '{"time":"2026-12-31T01:24:53.084785329Z","level":"WARN","msg":"proposal
        timed out","node":1,"index":11}'
      means: 'proposal_timeout Index:11 Text:"proposal timed out"'
    - line: '{"time":"2026-12-31T01:24:50.919634128Z","level":"INFO","msg":"role changed","node":2,"role":"follower","term":0}'
      means: 'state Role:Follower Term:0'
    - line: '{"time":"2026-12-31T01:24:57.234134465Z","level":"INFO","msg":"shutting
        down","node":3}'
      means: stop
    - line: '{"time":"2026-12-31T01:24:52.023395652Z","level":"DEBUG","msg":"sending
        RequestVote","node":1,"peer":2,"args":{"Term":1,"CandidateID":1,"LastLogIndex":0,"LastLogTerm":0}}'
      means: 'sent ?->2 MsgVote Term:1 Log:0/0'
    - line: '{"time":"2026-12-31T01:24:52.025243639Z","level":"DEBUG","msg":"received
        RequestVote","node":2,"peer":1,"args":{"Term":1,"CandidateID":1,"LastLogIndex":0,"LastLogTerm":0}}'
      means: 'received 1->? MsgVote Term:1 Log:0/0'
    - line: '{"time":"2026-12-31T01:24:52.025301699Z","level":"DEBUG","msg":"sending
        RequestVote reply","node":2,"peer":1,"reply":{"Term":1,"VoteGranted":true}}'
      means: 'sent ?->1 MsgVoteResp Term:1'
    - line: '{"time":"2026-12-31T01:24:52.02590382Z","level":"DEBUG","msg":"received
        RequestVote reply","node":1,"peer":3,"reply":{"Term":1,"VoteGranted":true}}'
      means: 'received 3->? MsgVoteResp Term:1'
