# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # Fields may appear at the end of the message.
  trailing-fields: &trailing-fields
    - {if: {event.peer: '', message: ['{}target={peer} {}', '{}target={peer}']}}

dialects:
  # openraft 0.9 and 0.10. IDs appear in tracing spans, or as id= in the text. Message handling is logged at debug level.
  - name: openraft
    doc: >-
      openraft 0.9 and 0.10 through tracing: elections and votes, replication errors, higher votes, storage errors. At level debug,
      0.10 also shows appends, responses, commits and applies. The spans identify node (id) and group (cluster).
    family: openraft
    applies:
      - {logger: 'openraft{}'}
      - {message: 'RAFT_{}'}
    keys: {id: self, cluster: group, target: peer, error: err, err: err}
    rules:
      - text: 'become leader: node-{self:word}, my vote: <T{term:int}-N{}>, last-log-id: {text}'
        sign: role
        role: Leader
        samples:
          - line: '2024-05-06T10:11:12.125456Z  INFO RaftCore{id=1 cluster=foo}: openraft::engine::engine_impl: become leader: node-1, my vote: <T2-N1:Q>, last-log-id: T1-N2.4'
            means: 'symptom Role:Leader Term:2 Text:"T1-N2.4" Symptom:role Self:1'
            group: foo
      - text: become leader
        sign: role
        role: Leader
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: become leader: node-1, my vote: 7, last-log-id: 7'
            means: 'symptom Role:Leader Symptom:role Self:1'
            group: foo
      - text: a quorum granted my vote
        sign: role
        role: Leader
        samples:
          - line: '{"timestamp":"2024-05-06T10:11:13.125456Z","level":"INFO","fields":{"message":"a quorum granted my vote"},"target":"openraft::engine","span":{"id":1,"cluster":"foo","name":"RaftCore"}}'
            means: 'symptom Role:Leader Symptom:role Self:1'
            group: foo
      - text: 'a quorum would grant the vote; starting a real election'
        sign: campaign
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: a quorum would grant the vote; starting a real election'
            means: 'symptom Symptom:campaign Self:1'
            group: foo
      - text: election timeout expired, triggering election
        sign: leader_lost
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: election timeout expired, triggering election'
            means: 'symptom Symptom:leader_lost Self:1'
            group: foo
      - text: election timeout passed, check if it is a voter for election
        sign: leader_lost
        samples:
          - line: '2024-05-06T10:11:13.125456Z  INFO RaftCore{id=3 cluster=foo}: openraft::core::raft_core: election timeout passed, check if it is a voter for election'
            means: 'symptom Symptom:leader_lost Self:3'
            group: foo
      - text: 'election timeout, to Candidate term={term:int}'
        sign: campaign
        unverified: true
      - text: 'received a higher vote from follower {peer:int}, step down'
        sign: higher_term
        unverified: true
      - text: installing snapshot
        sign: snapshot_arrived
        unverified: true
      - text: do trigger election
        sign: campaign
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: do trigger election'
            means: 'symptom Symptom:campaign Self:1'
            group: foo
      - text: trigger election
        sign: campaign
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: trigger election'
            means: 'symptom Symptom:campaign Self:1'
            group: foo
      - text: trigger pre-vote
        sign: campaign
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: trigger pre-vote'
            means: 'symptom Symptom:campaign Self:1'
            group: foo
      - text: '{}new candidate: {text}'
        sign: campaign
        unverified: true
      - text: skip election
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: skip election, 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'vote is changing from '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: vote is changing from 7 to 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'vote <T{term:int}-N{peer:word}:{}> is rejected by local vote: {text}'
        sign: vote_refused
        samples:
          - line: '2024-05-06T10:11:13.125456Z  INFO RaftCore{id=3 cluster=foo}: openraft::engine: vote <T2-N1:-> is rejected by local vote: <T4-N3:Q>'
            means: 'symptom Term:2 Text:"<T4-N3:Q>" Symptom:vote_refused Self:3 Peer:1'
            group: foo
      - text: 'reject vote-request: {text}'
        sign: vote_refused
        unverified: true
      - text: handle vote request
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: handle vote request: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'received RaftMsg::RequestVote'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: received RaftMsg::RequestVote: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'received Notify::VoteResponse'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: received Notify::VoteResponse: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'received Notify::HigherVote: {text}'
        sign: higher_term
        unverified: true
      - text: 'Engine::handle_vote_req'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: Engine::handle_vote_req'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'seen a greater log id when '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: seen a greater log id when 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'error replication to target={peer:word}{}'
        sign: link_down
        way: out
        read: {message: ['{} error={err}', '{} err={err}']}
        cases: *trailing-fields
        samples:
          - line: '2024-05-06T10:11:13.125456Z  WARN RaftCore{id=1 cluster=foo}: openraft::replication: error replication to target=3 error=timeout after 50ms when AppendEntries 1->3'
            means: 'symptom Text:"timeout after 50ms when AppendEntries 1->3" Symptom:link_down timed_out out Self:1 Peer:3'
            group: foo
      - text: 'ReplicationCore recv RPCError: {err}, when:({}); sending error to RaftCore'
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06T10:11:13.125456Z  WARN RaftCore{id=1 cluster=foo}:replication{id=1 target=2}: openraft::replication: ReplicationCore recv RPCError: NetworkError: connection refused, when:(AppendEntries); sending error to RaftCore'
            means: 'symptom Text:"NetworkError: connection refused" Symptom:link_down refused out Self:1 Peer:2'
            group: foo
      - text: RPCError
        sign: link_down
        way: out
        read: {message: ['{} error={err}', '{} err={err}']}
        cases: *trailing-fields
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: RPCError'
            means: 'symptom Symptom:link_down out Self:1'
            group: foo
      - text: 'update progress error: {err}'
        sign: link_down
        way: out
        unverified: true
      - text: update progress error
        sign: link_down
        way: out
        read: {message: ['{} error={err}', '{} err={err}']}
        cases: *trailing-fields
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: update progress error'
            means: 'symptom Symptom:link_down out Self:1'
            group: foo
      - text: 'heartbeat error: {err}'
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: heartbeat error: 7, no update to inflight data'
            means: 'symptom Text:"7, no update to inflight data" Symptom:link_down unclear out Self:1'
            group: foo
      - text: while requesting vote
        sign: link_down
        way: out
        read: {message: ['{} error={err}', '{} err={err}']}
        cases: *trailing-fields
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: while requesting vote'
            means: 'symptom Symptom:link_down out Self:1'
            group: foo
      - text: timeout while confirming leadership for read request
        sign: read_slow
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: timeout while confirming leadership for read request'
            means: 'symptom Symptom:read_slow Self:1'
            group: foo

      - text: 'RAFT_event id={self:word} {}notify: VoteResponse: from target={peer:word}, to candidate_vote: <T{term:int}-N{vote}>, {text}'
        sign: vote_got
        hook: readOpenraftVote
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1  notify: VoteResponse: from target=2, to candidate_vote: <T2-N1:->, {<T2-N1:->, last_log:Some("T1-N2.4")}'
            means: 'symptom Term:2 Text:"{<T2-N1:->, last_log:Some(\"T1-N2.4\")}" Symptom:vote_got Self:1 Peer:2'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1  notify: VoteResponse: from target=3, to candidate_vote: <T2-N1:->, {<T4-N3:Q>, last_log:Some("T1-N2.9")}'
            means: 'symptom Term:2 Text:"{<T4-N3:Q>, last_log:Some(\"T1-N2.9\")}" Symptom:vote_denied Self:1 Peer:3'
            group: foo
      - text: 'RAFT_event id={self:word} {}notify: Seen a higher vote: target: {peer:word}, vote: <T{term:int}-N{}>'
        sign: higher_term
        unverified: true
      - text: 'RAFT_event id={self:word} {}notify: StorageError: {err}'
        sign: storage_broken
        unverified: true
      - text: 'RAFT_event id={self:word} {}cmd: SendVote: {}<T{term:int}-N{}'
        sign: campaign
        unverified: true
      - text: 'RAFT_event id={self:word} {}cmd: SendPreVote: {}<T{term:int}-N{}'
        sign: campaign
        set: {type: MsgPreVote}
        unverified: true

      # Replication, from the Display implementations of 0.10. A log ID is T1-N2.5, or 1.5 with the standard leader ID.
      # Votes stay symptoms: a node may grant two in one term. {node=n:int} lets a node have the ID 0.
      - text: 'RAFT_event id={self:word} {}input: AppendEntries: vote=<T{term:int}-N{leader:int}:Q>, prev_log_id={prev}, leader_commit={committed}, entries={}'
        sign: noise
        hook: readOpenraftReceived
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1   input: AppendEntries: vote=<T1-N2:Q>, prev_log_id=T1-N2.4, leader_commit=T1-N2.3, entries=[T1-N2.5:normal:Set(a),T1-N2.6:normal:Set(b)]'
            means: 'received 2->1 MsgApp Term:1 Log:?/4 Commit:3 Entries:2'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1   input: AppendEntries: vote=<T1-N0:Q>, prev_log_id=None, leader_commit=None, entries=[0.0:membership:{voters:[{0:a,1:b}], learners:[]},1.1:blank]'
            means: 'received 0->1 MsgApp Term:1 Log:?/0 Entries:1'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1   input: AppendEntries: vote=<T1-N2:Q>, prev_log_id=T1-N2.6, leader_commit=T1-N2.6, entries=[]'
            means: 'received 2->1 MsgApp Term:1 Log:?/6 Commit:6'
            group: foo
      - text: 'next_request: AppendEntries: vote=<T{term:int}-N{leader:int}:Q>, prev_log_id={prev}, leader_commit={committed}, entries={}'
        sign: noise
        hook: readOpenraftSent
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}:replication{id=2 target=1}: openraft::replication::stream_state: next_request: AppendEntries: vote=<T1-N2:Q>, prev_log_id=T1-N2.4, leader_commit=T1-N2.3, entries=[T1-N2.5:blank,T1-N2.6:blank,..,T1-N2.30:normal:Set(a)]'
            means: 'sent 2->1 MsgApp Term:1 Log:?/4 Commit:3 Entries:26'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}cmd: Respond: when: IOFlushed >= (by:<T{term:int}-N{to=n:int}:Q>, {}), resp: AppendEntries Ok({}.{index:int})'
        kind: sent
        set: {type: MsgAppResp, reject: "false"}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: Respond: when: IOFlushed >= (by:<T1-N2:Q>, T1-N2.6), resp: AppendEntries Ok(T1-N2.6)'
            means: 'sent 1->2 MsgAppResp Term:1 Log:?/6'
            group: foo
      - text: 'RAFT_stats id={node=n:int} {}cmd: send respond waiting for {}: AppendEntries Ok({}.{index:int})'
        kind: sent
        set: {type: MsgAppResp, reject: "false"}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_stats id=1     cmd: send respond waiting for log_io: AppendEntries Ok(T1-N2.6)'
            means: 'sent 1->? MsgAppResp Log:?/6'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}cmd: Respond: when: None, resp: AppendEntries Err(Conflict({}.{index:int}))'
        kind: sent
        set: {type: MsgAppResp, reject: "true"}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: Respond: when: None, resp: AppendEntries Err(Conflict(T1-N2.5))'
            means: 'sent 1->? MsgAppResp Log:?/5 Rejected'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: replication::Progress: target={from=n:int}, result: {}Match:{}.{index:int}){}'
        kind: received
        set: {type: MsgAppResp, reject: "false"}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2  notify: replication::Progress: target=1, result: Ok((Match:T1-N2.5)), stream_id: StreamId(3), inflight_id: 7'
            means: 'received 1->2 MsgAppResp Log:?/5'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: replication::Progress: target={from=n:int}, result: {}Conflict:{}.{index:int}){}'
        kind: received
        set: {type: MsgAppResp, reject: "true"}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2  notify: replication::Progress: target=1, result: Ok((Conflict:T1-N2.5)), stream_id: StreamId(3), inflight_id: 7'
            means: 'received 1->2 MsgAppResp Log:?/5 Rejected'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: HeartbeatProgress: target={from=n:int}, {}'
        kind: received
        set: {type: MsgHeartbeatResp}
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2  notify: HeartbeatProgress: target=1, leader_vote: StreamId(3), sending_time: 2024-05-06T10:11:12.124000Z+0000'
            means: 'received 1->2 MsgHeartbeatResp'
            group: foo
      - text: 'RAFT_event id={self:word} {}cmd: SaveVote: <T{term:int}-N{vote:int}:{committed}>'
        sign: noise
        hook: readOpenraftSavedVote
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2     cmd: SaveVote: <T1-N2:->'
            means: 'state Role:Candidate Term:1 Lead:none'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2     cmd: SaveVote: <T1-N2:Q>'
            means: 'state Role:Leader Term:1 Lead:2'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: SaveVote: <T1-N2:Q>'
            means: 'state Role:Follower Term:1 Lead:2'
            group: foo
      - text: 'RAFT_event id={self:word} {}cmd: AppendEntries: vote: <T{term:int}-N{leader:int}:Q>, entries: {}'
        sign: noise
        hook: readOpenraftEntries
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2     cmd: AppendEntries: vote: <T1-N2:Q>, entries: [T1-N2.5:normal:Set(a)]'
            means: 'proposed Term:1 Index:5'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: AppendEntries: vote: <T1-N2:Q>, entries: [T1-N2.5:normal:Set(a)]'
            means: 'symptom Term:1 Symptom:noise Self:1'
            group: foo
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=2 cluster=foo}: openraft::core::raft_core: RAFT_event id=2     cmd: AppendEntries: vote: <T1-N2:Q>, entries: [T1-N2.7:membership:{voters:[{1:10.0.0.1:2100,2:10.0.0.2:2100},{2:10.0.0.2:2100,3:10.0.0.3:2100}], learners:[4:10.0.0.4:2100]}]'
            means: 'config Config:voters=(2 3)&&(1 2) learners=(4)'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: IOFlushed: (by:<{}>, {}.{index:int})'
        kind: appended
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1  notify: IOFlushed: (by:<T1-N2:Q>, T1-N2.6)'
            means: 'appended Index:6'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}cmd: SaveCommittedAndApply: ({}, {}.{commit:int}]'
        kind: committed
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: SaveCommittedAndApply: (T1-N2.3, T1-N2.6]'
            means: 'committed Commit:6'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: sm::Result(Ok(ApplyResult({}last_applied={}.{index:int})))'
        kind: applied
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1  notify: sm::Result(Ok(ApplyResult([4, 7), last_applied=T1-N2.6)))'
            means: 'applied Index:6'
            group: foo
      - text: 'RAFT_event id={node=n:int} {}notify: Tick {}'  # shows that the node runs while nothing arrives
        kind: state
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1  notify: Tick 12'
            means: state
            group: foo
      - text: 'RAFT_event id={self:word} '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.125456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core::raft_core: RAFT_event id=1     cmd: Replicate: target=2, req: Replicate{log_id_range: (T1-N2.3, T1-N2.5], inflight_id: 7}'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'RAFT_stats id={self:word} '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: RAFT_stats id=1  log_io: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'report_metrics: '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: report_metrics: Metrics{7}'
            means: 'symptom Symptom:noise Self:1'
            group: foo

      - text: prev_log_id does not match
        sign: append_refused
        way: out
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: prev_log_id does not match'
            means: 'symptom Symptom:append_refused out Self:1'
            group: foo
      - text: truncate_logs
        sign: log_conflict
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: truncate_logs'
            means: 'symptom Symptom:log_conflict Self:1'
            group: foo
      - text: recv from rx_
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: recv from rx_api: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: append-entries request
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: append-entries request'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: local state
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: local state'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: spawn replication
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: spawn replication'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: send_log_entries
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: send_log_entries'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: 'start sending append_entries, timeout: '
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: start sending append_entries, timeout: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: append_entries res
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: append_entries resp'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: handle_replication_progress
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: handle_replication_progress'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: update_matching
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: update_matching'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: after updating progress
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: after updating progress'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: about to apply
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: about to apply'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: apply_to_state_machine
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: apply_to_state_machine'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: last_applied
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: last_applied'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: timeout
        sign: link_down
        trouble: timed_out
        way: out
        read: {message: ['{} error={err}', '{} err={err}']}
        cases: *trailing-fields
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: timeout'
            means: 'symptom Symptom:link_down timed_out out Self:1'
            group: foo
      - text: 'next_request: AppendEntries'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: next_request: AppendEntries: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
      - text: AppendEntries RPC response
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.123456Z DEBUG RaftCore{id=1 cluster=foo}: openraft::core: AppendEntries RPC response: 7'
            means: 'symptom Symptom:noise Self:1'
            group: foo
