# yaml-language-server: $schema=../../docs/lines.schema.json
dialects:
  # tikv/raft-rs since 0.6, which logs through slog. Variable values are in separate fields, or follow the message as ", key: value".
  - name: raft-rs
    doc: >-
      tikv/raft-rs 0.6 and later: role changes, votes, snapshots and configurations at info, messages (Sending from 1 to 2) at
      debug. raft_id is the node; in TiKV it is a peer of the region region_id.
    family: raft-rs
    distinctive: true
    applies:
      - {envelope: TiKV log}
      - {raft_id: '{}'}
      - {logger: '{}raft::{}'}
    keys: {raft_id: self, region_id: group=region-, term: term}
    finish: nameRegionPeers
    rules:
      - text: newRaft
        sign: started
        keys: {last index: last, last_index: last, commit: commit, applied: applied}
        hook: readRaftRsPeers
        samples:
          - line: '[2020/08/14 11:08:30.130 +08:00] [INFO] [raft.rs:289] [newRaft] [peers="[]"] ["last term"=0] ["last index"=0] [applied=0] [commit=0] [term=0] [raft_id=8] [region_id=2]'
            means: 'symptom Term:0 Last:0 Commit:0 Applied:0 Symptom:noise Self:tikv-peer-8'
            group: region-2
      - text: 'RawNode created with id {self:int}.'
        sign: noise
        source: src/raw_node.rs aafb07c
        samples:
          - line: '[2020/08/14 11:08:30.131 +08:00] [INFO] [raw_node.rs:223] ["RawNode created with id 8."] [id=8] [raft_id=8] [region_id=2]'
            means: 'symptom Symptom:noise Self:tikv-peer-8'
            group: region-2
      - text: 'became follower at term {term:int}'
        sign: role
        role: Follower
        source: src/raft.rs aafb07c
        samples:
          - line: '[2020/08/14 11:08:30.130 +08:00] [INFO] [raft.rs:894] ["became follower at term 0"] [term=0] [raft_id=8] [region_id=2]'
            means: 'symptom Role:Follower Term:0 Symptom:role Self:tikv-peer-8'
            group: region-2
          - line: '[2020/08/14 11:08:30.131 +08:00] [INFO] [raft.rs:894] ["became follower at term 8"] [term=8] [raft_id=8] [region_id=2]'
            means: 'symptom Role:Follower Term:8 Symptom:role Self:tikv-peer-8'
            group: region-2
      - text: 'became candidate at term {term:int}'
        sign: role
        role: Candidate
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.124 +00:00] [INFO] [raft.rs:1170] ["became candidate at term 6"] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Role:Candidate Term:6 Symptom:role Self:tikv-peer-12'
            group: region-10
          - line: 'tikv-1  | [2024/05/06 10:11:12.124 +00:00] [INFO] [raft.rs:1170] ["became candidate at term 6"] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Role:Candidate Term:6 Symptom:role Self:tikv-peer-12'
            group: region-10
      - text: 'became pre-candidate at term {term:int}'
        sign: role
        role: PreCandidate
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["became pre-candidate at term 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Role:PreCandidate Term:7 Symptom:role Self:tikv-peer-12'
            group: region-10
      - text: 'became leader at term {term:int}'
        sign: role
        role: Leader
        source: src/raft.rs aafb07c
        samples:
          - line: 'May 06 10:11:12.004 INFO became leader at term 1, term: 1, raft_id: 1'
            means: 'symptom Role:Leader Term:1 Symptom:role Self:1'
          - line: '[2024-05-06T10:11:12.600Z INFO  raft::raft] became leader at term 1, raft_id: 1, term: 1'
            means: 'symptom Role:Leader Term:1 Symptom:role Self:1'
          - line: '2024-05-06T10:11:12.600123Z  INFO raft::raft: became leader at term 1, raft_id: 1, term: 1    '
            means: 'symptom Role:Leader Term:1 Symptom:role Self:1'
          - line: '{"msg":"became leader at term 1","level":"INFO","ts":"2024-05-06T10:11:12.600123Z","term":1,"raft_id":1}'
            means: 'symptom Role:Leader Term:1 Symptom:role Self:1'
          - line: '{"time":"2024/01/02 15:04:05.123 +08:00","level":"INFO","caller":"raft.rs:1177","message":"became leader at term 8","term":8,"raft_id":22,"region_id":20}'
            means: 'symptom Role:Leader Term:8 Symptom:role Self:tikv-peer-22'
            group: region-20
      - text: starting a new election
        sign: campaign
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["starting a new election"] [term=5] [raft_id=12] [region_id=10]'
            means: 'symptom Term:5 Symptom:campaign Self:tikv-peer-12'
            group: region-10
      - text: broadcasting vote request
        sign: campaign
        keys: {type: type, log_term: logterm, log_index: index, to: text}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.125 +00:00] [INFO] [raft.rs:1384] ["broadcasting vote request"] [to="[13, 14]"] [log_index=91] [log_term=5] [term=6] [type=MsgRequestVote] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgVote Term:6 LogTerm:5 Index:91 Text:"[13, 14]" Symptom:campaign Self:tikv-peer-12'
            group: region-10
      - text: received votes response
        sign: vote_got
        keys: {from: peer, type: type, approvals: count}
        cases: [{if: {vote: 'false'}, sign: vote_denied}]
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.126 +00:00] [INFO] [raft.rs:2151] ["received votes response"] [term=6] [type=MsgRequestVoteResponse] [approvals=2] [rejections=0] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgVoteResp Term:6 Count:2 Symptom:vote_got Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
          - line: '[2024-05-06T10:11:12.600Z INFO  raft::raft] received votes response, raft_id: 1, term: 2, type: MsgRequestVoteResponse, approvals: 2, rejections: 0, from: 2, vote: true'
            means: 'symptom Type:MsgVoteResp Term:2 Count:2 Symptom:vote_got Self:1 Peer:2'
      - text: '[logterm: {}, index: {last:int}, vote: {}] cast vote for {peer:int} [logterm: {logterm:int}, index: {index:int}] at term {term:int}'
        sign: vote_granted
        keys: {msg type: type}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["[logterm: 5, index: 91, vote: 0] cast vote for 13 [logterm: 5, index: 92] at term 6"] ["msg type"=MsgRequestVote] [term=6] [msg_index=92] [msg_term=5] [from=13] [vote=0] [log_index=91] [log_term=5] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgVote Term:6 LogTerm:5 Index:92 Last:91 Symptom:vote_granted Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: '[logterm: {}, index: {last:int}, vote: {}] rejected vote from {peer:int} [logterm: {logterm:int}, index: {index:int}] at term {term:int}'
        sign: vote_refused
        keys: {msg type: type}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["[logterm: 5, index: 93, vote: 12] rejected vote from 13 [logterm: 5, index: 92] at term 6"] ["msg type"=MsgRequestVote] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgVote Term:6 LogTerm:5 Index:92 Last:93 Symptom:vote_refused Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: '{self:int} [log_term: {}, index: {last:int}, vote: {}] rejected {type:word} from {peer:int} [log_term: {logterm:int}, index: {index:int}] at term {term:int}'
        sign: vote_refused
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["12 [log_term: 5, index: 93, vote: 12] rejected MsgRequestPreVote from 13 [log_term: 5, index: 92] at term 6"] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgPreVote Term:6 LogTerm:5 Index:92 Last:93 Symptom:vote_refused Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: '[logterm: {}, index: {last:int}, vote: {}] ignored vote from {peer:int} [logterm: {logterm:int}, index: {index:int}]: lease is not expired'
        sign: vote_ignored
        keys: {msg type: type}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["[logterm: 5, index: 93, vote: 12] ignored vote from 13 [logterm: 5, index: 92]: lease is not expired"] ["msg type"=MsgRequestVote] ["remaining ticks"=7] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Type:MsgVote Term:6 LogTerm:5 Index:92 Last:93 Symptom:vote_ignored Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: 'received a message with higher term from {peer:int}'
        sign: higher_term
        keys: {term: '-', message_term: term, msg term: term, msg type: type}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2020/08/14 11:08:30.131 +08:00] [INFO] [raft.rs:1114] ["received a message with higher term from 3"] ["msg type"=MsgHeartbeat] [message_term=8] [term=0] [from=3] [raft_id=8] [region_id=2]'
            means: 'symptom Type:MsgHeartbeat Term:8 Symptom:higher_term Self:tikv-peer-8 Peer:tikv-peer-3'
            group: region-2
          - line: '[2024-05-06T10:11:12.600Z INFO  raft::raft] received a message with higher term from 3, raft_id: 1, msg type: MsgHeartbeat, message_term: 8, term: 0, from: 3'
            means: 'symptom Type:MsgHeartbeat Term:8 Symptom:higher_term Self:1 Peer:3'
      - text: 'ignored a message with lower term from {peer:int}'
        sign: lower_term
        keys: {term: '-', message_term: term, msg term: term, msg type: type}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["ignored a message with lower term from 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Symptom:lower_term Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'no leader at term {term:int}; dropping {what}'
        sign: no_leader
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["no leader at term 6; dropping proposal"] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:no_leader Self:tikv-peer-12 What:proposal'
            group: region-10
      - text: '{self:int} not forwarding to leader {peer:int} at term {term:int}; dropping proposal'
        sign: request_failed
        what: proposal, not forwarded to the leader
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["7 not forwarding to leader 7 at term 7; dropping proposal"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:7 Symptom:request_failed Self:tikv-peer-7=tikv-peer-12 Peer:tikv-peer-7 What:proposal, not forwarded to the leader'
            group: region-10
      - text: '[term {term:int}] transfer leadership to {peer:int} is in progress; dropping proposal'
        sign: request_failed
        what: proposal, during a transfer
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["[term 7] transfer leadership to 7 is in progress; dropping proposal"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:7 Symptom:request_failed Self:tikv-peer-12 Peer:tikv-peer-7 What:proposal, during a transfer'
            group: region-10
      - text: entries are dropped due to overlimit of max uncommitted size
        sign: overload
        what: uncommitted entries
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["entries are dropped due to overlimit of max uncommitted size, uncommitted_size: 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:overload Self:tikv-peer-12 What:uncommitted entries'
            group: region-10
      - text: stepped down to follower since quorum is not active
        sign: quorum_lost
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [raft.rs:1400] ["stepped down to follower since quorum is not active"] [raft_id=12] [region_id=10]'
            means: 'symptom Symptom:quorum_lost Self:tikv-peer-12'
            group: region-10
      - text: 'cannot campaign at term {term:int} since {text}'
        sign: campaign_barred
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["cannot campaign at term 7 since there are still pending configuration changes to apply"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:7 Text:"there are still pending configuration changes to apply" Symptom:campaign_barred Self:tikv-peer-12'
            group: region-10
      - text: 'Sending from {self:int} to {peer:int}'
        sign: noise
        hook: readRaftRsMessage
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.001 +00:00] [DEBUG] [raft.rs:701] ["Sending from 12 to 13"] [msg="msg_type: MsgAppend to: 13 log_term: 6 index: 92 entries {term: 6 index: 93 data: \"\\001\"} commit: 92"] [to=13] [from=12] [raft_id=12] [region_id=10]'
            means: 'sent 12->13 MsgApp Log:6/92 Commit:92 Entries:1'
            group: region-10
          - line: '[2024-05-06T10:11:12.600Z DEBUG raft::raft] Sending from 1 to 2, raft_id: 1, msg: Message { msg_type: MsgAppend, to: 2, from: 0, term: 0, log_term: 1, index: 4, entries: [Entry { entry_type: EntryNormal, term: 1, index: 5, data: [120], context: [], sync_log: false }], commit: 4, commit_term: 0, snapshot: None, request_snapshot: 0, reject: false, reject_hint: 0, context: [], deprecated_priority: 0, priority: 0 }, to: 2, from: 1'
            means: 'sent 1->2 MsgApp Log:1/4 Commit:4 Entries:1'
      - text: received msgAppend rejection
        sign: append_refused
        way: in
        keys: {from: peer, index: index, reject_hint_index: last}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [DEBUG] [raft.rs:1400] ["received msgAppend rejection"] [index=93] [from=13] [reject_hint_term=5] [reject_hint_index=90] [raft_id=12] [region_id=10]'
            means: 'symptom Index:93 Last:90 Symptom:append_refused in Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: 'decreased progress of {peer:int}'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["decreased progress of 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'rejected msgApp [logterm: {logterm:int}, index: {index:int}] from {peer:int}'
        sign: append_refused
        way: out
        source: src/raft.rs aafb07c
        samples:
          - line: 'Jun 11 20:15:21.626 DEBG rejected msgApp [logterm: 9, index: 412] from 3, logterm: Ok(8), index: 412, from: 3, msg_index: 412, msg_log_term: 9, raft_id: 2, tag: store_2'
            means: 'symptom LogTerm:9 Index:412 Symptom:append_refused out Self:2 Peer:3'
      - text: 'committing index {commit:int}'
        sign: noise
        applies: [{raft_id: '{}'}, {message: 'committing index {:int}'}] # other programs print these words too, and go on
        hook: convertToLogRow
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.002 +00:00] [DEBUG] [raft_log.rs:300] ["committing index 93"] [index=93] [raft_id=12] [region_id=10]'
            means: 'log Commit:93'
            group: region-10
      - text: 'persisted index {index:int}'
        sign: noise
        applies: [{raft_id: '{}'}, {message: 'persisted index {:int}'}]
        hook: convertToAppended
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["persisted index 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'appended Index:7'
            group: region-10
      - text: 'paused sending replication messages to {peer:int}'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["paused sending replication messages to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: "Skipping sending to {peer:int}, it's paused"
        sign: noise
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["Skipping sending to 7, it''s paused"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: '[firstindex: {}, commit: {commit:int}] sent snapshot[index: {index:int}, term: {}] to {peer:int}'
        sign: snapshot_sent
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["[firstindex: 7, commit: 7] sent snapshot[index: 7, term: 7] to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Index:7 Commit:7 Symptom:snapshot_sent Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      # Snapshots are generated asynchronously, so every one begins with this.
      - text: 'failed to send snapshot to {peer:int} because snapshot is temporarily unavailable'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["failed to send snapshot to 7 because snapshot is temporarily unavailable"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'ignore sending snapshot to {peer:int} since it is not recently active'
        sign: contact_lost
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["ignore sending snapshot to 7 since it is not recently active"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:contact_lost Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'snapshot succeeded, resumed sending replication messages to {peer:int}'
        sign: snapshot_sent
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["snapshot succeeded, resumed sending replication messages to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:snapshot_sent Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'snapshot failed, resumed sending replication messages to {peer:int}'
        sign: snapshot_send_failed
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["snapshot failed, resumed sending replication messages to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:snapshot_send_failed Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'snapshot caught up, resumed sending replication messages to {peer:int}'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["snapshot caught up, resumed sending replication messages to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'snapshot aborted, resumed sending replication messages to {peer:int}'
        sign: noise
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["snapshot aborted, resumed sending replication messages to 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'failed to send message to {peer:int} because it is unreachable'
        sign: link_down
        way: out
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["failed to send message to 7 because it is unreachable"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:link_down out Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'no progress available for {peer:int}'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["no progress available for 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: got message with lower index than committed
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["got message with lower index than committed."] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: 'reset election timeout '
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["reset election timeout 7 -> 7 at 7"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: 'found conflict at index {index:int}'
        sign: log_conflict
        keys: {existing term: logterm, conflicting term: term}
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["found conflict at index 93"] ["conflicting term"=6] ["existing term"=5] [index=93] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 LogTerm:5 Index:93 Symptom:log_conflict Self:tikv-peer-12'
            group: region-10
      - text: 'log [{}] starts to restore snapshot [index: {index:int}, term: {}]'
        sign: snapshot_arrived
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2020/08/14 11:08:30.169 +08:00] [INFO] [raft_log.rs:487] ["log [committed=0, applied=0, unstable.offset=1, unstable.entries.len()=0] starts to restore snapshot [index: 11, term: 8]"] [snapshot_term=8] [snapshot_index=11] [log="committed=0, applied=0, unstable.offset=1, unstable.entries.len()=0"] [raft_id=8] [region_id=2]'
            means: 'symptom Index:11 Symptom:snapshot_arrived Self:tikv-peer-8'
            group: region-2
      - text: '[commit: {commit:int}, {}] starts to restore snapshot [index: {index:int}, term: {}]'
        sign: snapshot_arrived
        samples:
          - line: '[2020/08/14 11:08:30.169 +08:00] [INFO] [raft.rs:2079] ["[commit: 0, lastindex: 0, lastterm: 0] starts to restore snapshot [index: 11, term: 8]"] [snapshot_term=8] [snapshot_index=11] [last_term=0] [last_index=0] [commit=0] [raft_id=8] [region_id=2]'
            means: 'symptom Index:11 Commit:0 Symptom:snapshot_arrived Self:tikv-peer-8'
            group: region-2
      - text: restored snapshot
        sign: snapshot_applied
        keys: {snapshot_index: index, commit: commit}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["restored snapshot"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:snapshot_applied Self:tikv-peer-12'
            group: region-10
      - text: '[commit: {commit:int}, {}] restored snapshot [index: {index:int}, term: {}]'
        sign: snapshot_applied
        source: src/raft.rs aafb07c
        samples:
          - line: '[2020/08/14 11:08:30.169 +08:00] [INFO] [raft.rs:2015] ["[commit: 11, term: 8] restored snapshot [index: 11, term: 8]"] [snapshot_term=8] [snapshot_index=11] [commit=11] [term=8] [raft_id=8] [region_id=2]'
            means: 'symptom Term:8 Index:11 Commit:11 Symptom:snapshot_applied Self:tikv-peer-8'
            group: region-2
      - text: '[commit: {commit:int}] ignored snapshot [index: {index:int}, term: {}]'
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["[commit: 7] ignored snapshot [index: 7, term: 7]"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Index:7 Commit:7 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: '[commit: {commit:int}, {}] ignored snapshot [index: {index:int}, term: {}]'
        sign: noise
        unverified: true
      - text: fast-forwarded commit to snapshot
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["fast-forwarded commit to snapshot"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: '[commit: {commit:int}, lastindex: {last:int}, lastterm: {}] fast-forwarded commit to '
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["[commit: 7, lastindex: 7, lastterm: 7] fast-forwarded commit to vote request [index: 7, term: 7]"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Last:7 Commit:7 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: switched to configuration
        sign: membership
        hook: readRaftRsConfig
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.124 +00:00] [INFO] [raft.rs:1170] ["switched to configuration"] [config="Configuration { voters: Configuration { incoming: Configuration { voters: {13, 12, 14} }, outgoing: Configuration { voters: {} } }, learners: {}, learners_next: {}, auto_leave: false }"] [raft_id=12] [region_id=10]'
            means: 'symptom Config:voters=(13 12 14) Symptom:membership Self:tikv-peer-12'
            group: region-10
      - text: ignoring conf change
        sign: membership_refused
        keys: {reason: text}
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["ignoring conf change"] [applied=90] [index=93] [reason="possible unapplied conf change"] [raft_id=12] [region_id=10]'
            means: 'symptom Text:"possible unapplied conf change" Symptom:membership_refused Self:tikv-peer-12'
            group: region-10
      - text: initiating automatic transition out of joint configuration
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["initiating automatic transition out of joint configuration"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: not initiating automatic transition out of joint configuration
        sign: noise
        unverified: true
      - text: '[term {term:int}] starts to transfer leadership to {peer:int}'
        sign: transfer
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [raft.rs:1400] ["[term 6] starts to transfer leadership to 13"] [lead_transferee=13] [term=6] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:transfer Self:tikv-peer-12 Peer:tikv-peer-13'
            group: region-10
      - text: '[term {term:int}] abort previous transferring leadership to {peer:int}'
        sign: transfer_failed
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [raft.rs:1942] ["[term 6] abort previous transferring leadership to 2"] [raft_id=5] [region_id=4]', means: 'symptom Term:6 Symptom:transfer_failed Self:tikv-peer-5 Peer:tikv-peer-2'}]
      - text: '[term {term:int}] transfer leadership to {peer:int} is in progress, ignores request to same node'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [raft.rs:1932] ["[term 6] transfer leadership to 2 is in progress, ignores request to same node 7"] [raft_id=5] [region_id=4]', means: 'symptom Term:6 Symptom:noise Self:tikv-peer-5 Peer:tikv-peer-2'}]
      - text: 'sends MsgTimeoutNow to {peer:int} immediately as {} already has up-to-date log'
        sign: transfer
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["sends MsgTimeoutNow to 7 immediately as 7 already has up-to-date log"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:transfer Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'sent MsgTimeoutNow to {peer:int} after received MsgAppResp'
        sign: transfer
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["sent MsgTimeoutNow to 7 after received MsgAppResp"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:transfer Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: '[term {term:int}] received MsgTimeoutNow from {peer:int} and starts an election to get leadership'
        sign: transfer
        source: src/raft.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["[term 7] received MsgTimeoutNow from 7 and starts an election to get leadership."] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:7 Symptom:transfer Self:tikv-peer-12 Peer:tikv-peer-7'
            group: region-10
      - text: 'received MsgTimeoutNow from {peer:int} but is not promotable'
        sign: transfer_failed
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [raft.rs:2412] ["received MsgTimeoutNow from 2 but is not promotable"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:transfer_failed Self:tikv-peer-5 Peer:tikv-peer-2'}]
      - text: Entries being appended to unstable list
        sign: noise
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["Entries being appended to unstable list"] [term=6] [from=13] [vote=true] [raft_id=12] [region_id=10]'
            means: 'symptom Term:6 Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: "leader's persisted index changed but the term {} is not the same as {}"
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [raft.rs:1069] ["leader''s persisted index changed but the term 7 is not the same as 8"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: ignoring MsgHup because already leader
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [DEBUG] [raft.rs:1541] ["ignoring MsgHup because already leader"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: ignored transferring leadership
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [DEBUG] [raft.rs:1922] ["ignored transferring leadership"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: 'already leader; ignored transferring leadership to self'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [DEBUG] [raft.rs:1950] ["already leader; ignored transferring leadership to self"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: invalid confchange
        sign: membership_refused
        keys: {error: err}
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [raft.rs:2089] ["invalid confchange"] [error="unexpected EOF"] [raft_id=5] [region_id=4]', means: 'symptom Text:"unexpected EOF" Symptom:membership_refused closed Self:tikv-peer-5'}]
      - text: invalid confchangev2
        sign: membership_refused
        keys: {error: err}
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [raft.rs:2096] ["invalid confchangev2"] [error="unexpected EOF"] [raft_id=5] [region_id=4]', means: 'symptom Text:"unexpected EOF" Symptom:membership_refused closed Self:tikv-peer-5'}]
      - text: 'leader has not yet committed in its term; dropping read index msg'
        sign: request_failed
        what: read index
        source: src/raft.rs aafb07c
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [raft.rs:2149] ["leader has not yet committed in its term; dropping read index msg"] [raft_id=43] [region_id=40]'
            means: 'symptom Symptom:request_failed Self:tikv-peer-43 What:read index'
            group: region-40
      - text: 'can not request snapshot on leader; dropping request snapshot'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [raft.rs:2459] ["can not request snapshot on leader; dropping request snapshot"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: 'no leader; dropping request snapshot'
        sign: no_leader
        what: snapshot
        source: src/raft.rs aafb07c
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [raft.rs:2464] ["no leader; dropping request snapshot"] [term=6] [raft_id=43] [region_id=40]'
            means: 'symptom Term:6 Symptom:no_leader Self:tikv-peer-43 What:snapshot'
            group: region-40
      - text: drop request snapshot because of no leader
        sign: no_leader
        what: snapshot
        unverified: true
      - text: 'there is a pending snapshot; dropping request snapshot'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [raft.rs:2470] ["there is a pending snapshot; dropping request snapshot"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: non-follower attempted to restore snapshot
        sign: noise
        source: src/raft.rs aafb07c
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [raft.rs:2623] ["non-follower attempted to restore snapshot"] [state=Candidate] [raft_id=43] [region_id=40]'
            means: 'symptom Symptom:noise Self:tikv-peer-43'
            group: region-40
      - text: attempted to restore snapshot but it is not in the ConfState
        sign: membership_refused
        what: snapshot without this node
        source: src/raft.rs aafb07c
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [raft.rs:2643] ["attempted to restore snapshot but it is not in the ConfState"] [conf_state="voters: 41 voters: 42"] [raft_id=43] [region_id=40]'
            means: 'symptom Symptom:membership_refused Self:tikv-peer-43 What:snapshot without this node'
            group: region-40
      - text: "snapshot's persisted index {}"
        sign: noise
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [DEBUG] [raft_log.rs:593] ["snapshot''s persisted index 7"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: '{} ignored MsgTimeoutNow from {}'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [DEBUG] [raft.rs:2331] ["7 ignored MsgTimeoutNow from 8"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
      - text: 'invalid format of MsgReadIndexResp from {}'
        sign: noise
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [raft.rs:2433] ["invalid format of MsgReadIndexResp from 7"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]

      # Failed assertions, with the fields after the text.
      - text: 'the last one of unstable.slice has different index '
        sign: died
        hook: readLastWords
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/log_unstable.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [log_unstable.rs:103] ["the last one of unstable.slice has different index 7 and term 8, expect 9 10, raft_id: 5, region_id: 4"]', means: 'symptom Text:"the last one of unstable.slice has different index 7 and term 8, expect 9 10" Symptom:died Self:tikv-peer-5'}]
      - text: 'unstable.slice is empty, expect its last one''s index and term are '
        sign: died
        hook: readLastWords
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/log_unstable.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [log_unstable.rs:116] ["unstable.slice is empty, expect its last one''s index and term are 7 and 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"unstable.slice is empty, expect its last one''s index and term are 7 and 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'unstable.snap has different index {}, expect '
        sign: died
        hook: readLastWords
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/log_unstable.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [log_unstable.rs:129] ["unstable.snap has different index 7, expect 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"unstable.snap has different index 7, expect 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'unstable.snap is none, expect a snapshot with index '
        sign: died
        hook: readLastWords
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/log_unstable.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [log_unstable.rs:138] ["unstable.snap is none, expect a snapshot with index 7, raft_id: 5, region_id: 4"]', means: 'symptom Text:"unstable.snap is none, expect a snapshot with index 7" Symptom:died Self:tikv-peer-5'}]
      - text: 'snapshot''s index {} > committed '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:576] ["snapshot''s index 7 > committed 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"snapshot''s index 7 > committed 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'snapshot''s index {} >= offset '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:585] ["snapshot''s index 7 >= offset 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"snapshot''s index 7 >= offset 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'invalid unstable.slice {} > '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The program reported entries or a snapshot as persisted that do not match the last Ready.
        source: src/log_unstable.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [log_unstable.rs:200] ["invalid unstable.slice 7 > 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"invalid unstable.slice 7 > 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'Not a vote message: '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:315] ["Not a vote message: 7, raft_id: 5, region_id: 4"]', means: 'symptom Text:"Not a vote message: 7" Symptom:died Self:tikv-peer-5'}]
      - text: 'term should be set when sending '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:643] ["term should be set when sending 7, raft_id: 5, region_id: 4"]', means: 'symptom Text:"term should be set when sending 7" Symptom:died Self:tikv-peer-5'}]
      - text: 'term should not be set when sending {} (was {})'
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:651] ["term should not be set when sending 7 (was 8), raft_id: 5, region_id: 4"]', means: 'symptom Text:"term should not be set when sending 7 (was 8)" Symptom:died Self:tikv-peer-5'}]
      - text: appending an empty EntryConfChangeV2 should never be dropped
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:1000] ["appending an empty EntryConfChangeV2 should never be dropped, raft_id: 5, region_id: 4"]', means: 'symptom Text:"appending an empty EntryConfChangeV2 should never be dropped" Symptom:died Self:tikv-peer-5'}]
      - text: appending an empty entry should never be dropped
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:1268] ["appending an empty entry should never be dropped, raft_id: 5, region_id: 4"]', means: 'symptom Text:"appending an empty entry should never be dropped" Symptom:died Self:tikv-peer-5'}]
      - text: stepped empty MsgProp
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:2065] ["stepped empty MsgProp, raft_id: 5, region_id: 4"]', means: 'symptom Text:"stepped empty MsgProp" Symptom:died Self:tikv-peer-5'}]
      - text: 'term({}) must be valid'
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:2544] ["term(7) must be valid, raft_id: 5, region_id: 4"]', means: 'symptom Text:"term(7) must be valid" Symptom:died Self:tikv-peer-5'}]
      - text: 'invalid slice {} > '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:503] ["invalid slice 7 > 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"invalid slice 7 > 8" Symptom:died Self:tikv-peer-5'}]
      - text: shouldn't call callback on non-async context
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raw_node.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:452] ["shouldn''t call callback on non-async context, raft_id: 5, region_id: 4"]', means: 'symptom Text:"shouldn''t call callback on non-async context" Symptom:died Self:tikv-peer-5'}]
      - text: not leader but has new msg after advance
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/raw_node.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raw_node.rs:683] ["not leader but has new msg after advance, raft_id: 5, region_id: 4"]', means: 'symptom Text:"not leader but has new msg after advance" Symptom:died Self:tikv-peer-5'}]
      - text: cannot find correspond read state from pending map
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/read_only.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [read_only.rs:114] ["cannot find correspond read state from pending map, raft_id: 5, region_id: 4"]', means: 'symptom Text:"cannot find correspond read state from pending map" Symptom:died Self:tikv-peer-5'}]
      - text: cannot add into a full inflights
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/tracker/inflights.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:94] ["cannot add into a full inflights, raft_id: 5, region_id: 4"]', means: 'symptom Text:"cannot add into a full inflights" Symptom:died Self:tikv-peer-5'}]
      - text: 'updating progress state in unhandled state '
        sign: died
        hook: readLastWords
        note: raft-rs detected an invalid internal state or call order. This is a bug in the library or in the program that uses it.
        source: src/tracker/progress.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [lib.rs:236] ["updating progress state in unhandled state 7, raft_id: 5, region_id: 4"]', means: 'symptom Text:"updating progress state in unhandled state 7" Symptom:died Self:tikv-peer-5'}]
      - text: 'invalid restore: {} != '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The stored member list cannot be restored.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:373] ["invalid restore: 7 != 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"invalid restore: 7 != 8" Symptom:died Self:tikv-peer-5'}]
      - text: 'unable to restore config {}: '
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The stored member list cannot be restored.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:2679] ["unable to restore config 7: 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"unable to restore config 7: 8" Symptom:died Self:tikv-peer-5'}]
      - text: need non-empty snapshot
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: The storage returned an empty snapshot for a follower that needs one.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:705] ["need non-empty snapshot, raft_id: 5, region_id: 4"]', means: 'symptom Text:"need non-empty snapshot" Symptom:died Self:tikv-peer-5'}]
      - text: 'error scanning unapplied entries [{}, {}): '
        sign: died
        what: log
        hook: readLastWords
        applies: {level: fatal}
        note: The storage does not return an entry that the log must have.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:1606] ["error scanning unapplied entries [7, 8): unexpected EOF, raft_id: 5, region_id: 4"]', means: 'symptom Text:"error scanning unapplied entries [7, 8): unexpected EOF" Symptom:died closed Self:tikv-peer-5 What:log'}]
      - text: 'unexpected error when getting the last term: '
        sign: died
        what: log
        hook: readLastWords
        note: The storage does not return an entry that the log must have.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:114] ["unexpected error when getting the last term: unexpected EOF, raft_id: 5, region_id: 4"]', means: 'symptom Text:"unexpected error when getting the last term: unexpected EOF" Symptom:died closed Self:tikv-peer-5 What:log'}]
      - text: 'last committed entry at {} is missing: '
        sign: died
        what: log
        hook: readLastWords
        applies: {level: fatal}
        note: The storage does not return an entry that the log must have.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:715] ["last committed entry at 7 is missing: 8, raft_id: 5, region_id: 4"]', means: 'symptom Text:"last committed entry at 7 is missing: 8" Symptom:died Self:tikv-peer-5 What:log'}]
      - text: 'after {} is out of range [committed {}]'
        sign: died
        hook: readLastWords
        applies: {level: fatal}
        note: An append would overwrite committed entries, so the node exits instead.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:389] ["after 7 is out of range [committed 8], raft_id: 5, region_id: 4"]', means: 'symptom Text:"after 7 is out of range [committed 8]" Symptom:died Self:tikv-peer-5'}]
      - text: 'index({}) is out of range [0, last_index({})] in find_conflict_by_term'
        sign: unknown_error
        quote: true
        note: A count or an index was not as expected. raft-rs skips that step and continues.
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [raft_log.rs:227] ["index(7) is out of range [0, last_index(8)] in find_conflict_by_term"] [raft_id=5] [region_id=4]', means: 'symptom Text:"index(7) is out of range [0, last_index(8)] in find_conflict_by_term" Symptom:unknown_error Self:tikv-peer-5'}]
      - text: 'try to reduce uncommitted size less than 0, first index of pending ents is '
        sign: noise
        note: The size of uncommitted entries is an estimate, and it was corrected.
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [raft.rs:2928] ["try to reduce uncommitted size less than 0, first index of pending ents is 7"] [raft_id=5] [region_id=4]', means: 'symptom Symptom:noise Self:tikv-peer-5'}]
    samples:
      - line: '[2023/12/27 04:42:01.909 +08:00] [FATAL] [lib.rs:509] ["unstable.slice[28051, 28055] out of bound[28051, 28051], raft_id: 2010234007, region_id: 2010234004"]'
        means: 'symptom Text:"unstable.slice[28051, 28055] out of bound[28051, 28051]" Symptom:died Self:tikv-peer-2010234007'
        group: region-2010234004
      - line: '[2023/12/27 04:42:01.909 +08:00] [FATAL] [lib.rs:509] ["to_commit 2805 is out of range [last_index 2801], raft_id: 7, region_id: 4"] [backtrace="stack backtrace"] [location=/rust/raft_log.rs:321] [thread_name=raftstore-1-0]'
        means: 'symptom Last:2801 Commit:2805 Text:"to_commit 2805 is out of range [last_index 2801]" Symptom:died Self:tikv-peer-7'
        group: region-4

  # raft-rs before 0.6, with a tag instead of the ID, and its panics, which have no logger.
  - name: raft-rs before 0.6
    doc: >-
      raft-rs up to 0.5 as in TiKV up to 3.0, with a tag in front ([region 20] 22 became leader at term 8), and the panics of all
      versions.
    family: raft-rs
    keys: {raft_id: self, region_id: group=region-}
    finish: nameRegionPeers
    rules:
      - text: '[region {group=region-:int}] {self:int} newRaft [peers: [{voters}], term: {term:int}, commit: {commit:int}, applied: {applied:int}, last_index: {last:int}, last_term: {}]'
        sign: started
        samples:
          - line: '[2019/09/14 10:47:35.385 +08:00] [INFO] [raft.rs:1120] ["[region 20] 22 newRaft [peers: [22, 23, 24], term: 8, commit: 5, applied: 5, last_index: 5, last_term: 8]"]'
            means: 'symptom Term:8 Last:5 Commit:5 Applied:5 Config:voters=(22 23 24) Symptom:membership Self:tikv-peer-22'
            group: region-20
      - text: '[region {group=region-:int}] {self:int} became follower at term {term:int}'
        sign: role
        role: Follower
        samples:
          - line: '[2019/09/14 10:47:35.385 +08:00] [INFO] [raft.rs:1120] ["[region 20] 22 became follower at term 8"]'
            means: 'symptom Role:Follower Term:8 Symptom:role Self:tikv-peer-22'
            group: region-20
      - text: '[region {group=region-:int}] {self:int} became candidate at term {term:int}'
        sign: role
        role: Candidate
        unverified: true
      - text: '[region {group=region-:int}] {self:int} became pre-candidate at term {term:int}'
        sign: role
        role: PreCandidate
        unverified: true
      - text: '[region {group=region-:int}] {self:int} became leader at term {term:int}'
        sign: role
        role: Leader
        unverified: true
      - text: '[region {group=region-:int}] {self:int} is starting a new election at term {term:int}'
        sign: campaign
        samples:
          - line: '[2019/09/14 10:47:35.385 +08:00] [INFO] [raft.rs:1120] ["[region 20] 22 is starting a new election at term 8"]'
            means: 'symptom Term:8 Symptom:campaign Self:tikv-peer-22'
            group: region-20
      - text: '[region {group=region-:int}] {self:int} [logterm: {logterm:int}, index: {index:int}] sent {type:word} request to {peer:int} at term {term:int}'
        sign: vote_asked
        samples:
          - line: '[2019/09/14 10:47:35.385 +08:00] [INFO] [raft.rs:1120] ["[region 20] 22 [logterm: 5, index: 9] sent MsgRequestVote request to 23 at term 9"]'
            means: 'symptom Type:MsgVote Term:9 LogTerm:5 Index:9 Symptom:vote_asked Self:tikv-peer-22 Peer:tikv-peer-23'
            group: region-20
      - text: '[region {group=region-:int}] {self:int} received {type:word} from {peer:int} at term {term:int}'
        sign: vote_got
        unverified: true
      - text: '[region {group=region-:int}] {self:int} received {type:word} rejection from {peer:int} at term {term:int}'
        sign: vote_denied
        samples:
          - line: '[2019/09/14 10:47:35.385 +08:00] [INFO] [raft.rs:1120] ["[region 20] 22 received MsgRequestVoteResponse rejection from 23 at term 9"]'
            means: 'symptom Type:MsgVoteResp Term:9 Symptom:vote_denied Self:tikv-peer-22 Peer:tikv-peer-23'
            group: region-20
      - text: '[region {group=region-:int}] {self:int} [quorum:{}] has received '
        sign: noise
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [logterm: {}, index: {last:int}, vote: {}] cast {type:word} for {peer:int} [logterm: {logterm:int}, index: {index:int}] at term {term:int}'
        sign: vote_granted
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [logterm: {}, index: {last:int}, vote: {}] rejected {type:word} from {peer:int} [logterm: {logterm:int}, index: {index:int}] at term {term:int}'
        sign: vote_refused
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [logterm: {}, index: {last:int}, vote: {}] ignored {type:word} vote from {peer:int} [logterm: {logterm:int}, index: {index:int}] at term {term:int}: lease is not expired'
        sign: vote_ignored
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [term: {}] received a {type:word} message with higher term from {peer:int} [term: {term:int}]'
        sign: higher_term
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [term: {}] ignored a {type:word} message with lower term from {peer:int} [term: {term:int}]'
        sign: lower_term
        unverified: true
      - text: '[region {group=region-:int}] {self:int} stepped down to follower since quorum is not active'
        sign: quorum_lost
        unverified: true
      - text: '[region {group=region-:int}] {self:int} no leader at term {term:int}; dropping {what}'
        sign: no_leader
        unverified: true
      - text: '[region {group=region-:int}] {self:int} received msgAppend rejection(lastindex: {last:int}) from {peer:int} for index {index:int}'
        sign: append_refused
        way: in
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [logterm: {}, index: {}] rejected msgApp [logterm: {logterm:int}, index: {index:int}] from {peer:int}'
        sign: append_refused
        way: out
        unverified: true
      - text: '[region {group=region-:int}] {self:int} decreased progress of {peer:int}'
        sign: noise
        unverified: true
      - text: '[region {group=region-:int}] {self:int} paused sending replication messages to {peer:int}'
        sign: noise
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [commit: {commit:int}, lastindex: {}, lastterm: {}] starts to restore snapshot [index: {index:int}, term: {}]'
        sign: snapshot_arrived
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [commit: {commit:int}, {} restored snapshot [index: {index:int}, term: {}]'
        sign: snapshot_applied
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [term {term:int}] starts to transfer leadership to {peer:int}'
        sign: transfer
        unverified: true
      - text: '[region {group=region-:int}] {self:int} sends MsgTimeoutNow to {peer:int}'
        sign: transfer
        unverified: true
      - text: '[region {group=region-:int}] {self:int} sent MsgTimeoutNow to {peer:int}'
        sign: transfer
        unverified: true
      - text: '[region {group=region-:int}] {self:int} [term {term:int}] received MsgTimeoutNow from {peer:int} and starts an election'
        sign: transfer
        unverified: true
      - text: '[region {group=region-:int}] found conflict at index {index:int}'
        sign: log_conflict
        unverified: true
      - text: 'send raft msg to raft store fail: {}due to full'
        sign: overload
        trouble: buffer_full
        way: in
        unverified: true
      - text: 'to_commit {commit:int} is out of range [last_index {last:int}]'
        sign: died
        quote: true
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2023/12/27 04:42:01.909 +08:00] [FATAL] [lib.rs:509] ["to_commit 2805 is out of range [last_index 2801], raft_id: 7, region_id: 4"] [backtrace="stack backtrace"] [location=/rust/raft_log.rs:321] [thread_name=raftstore-1-0]'
            means: 'symptom Last:2801 Commit:2805 Text:"to_commit 2805 is out of range [last_index 2801]" Symptom:died Self:tikv-peer-7'
            group: region-4
      - text: 'applied({index:int}) is out of range [prev_applied({applied:int}), committed({commit:int})]'
        sign: died
        quote: true
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:329] ["applied(90) is out of range [prev_applied(70), committed(90)], raft_id: 5, region_id: 4"]', means: 'symptom Index:90 Commit:90 Applied:70 Text:"applied(90) is out of range [prev_applied(70), committed(90)]" Symptom:died Self:tikv-peer-5'}]
      - text: 'entry {index:int} conflict with committed entry {commit:int}'
        sign: died
        quote: true
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:273] ["entry 90 conflict with committed entry 90, raft_id: 5, region_id: 4"]', means: 'symptom Index:90 Commit:90 Text:"entry 90 conflict with committed entry 90" Symptom:died Self:tikv-peer-5'}]
      - text: 'entries[{}] is unavailable from storage'
        sign: died
        trouble: corrupted
        quote: true
        source: src/raft_log.rs aafb07c
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [FATAL] [lib.rs:509] ["entries[5:7] is unavailable from storage, raft_id: 22, region_id: 20"] [backtrace=x]'
            means: 'symptom Text:"entries[5:7] is unavailable from storage" Symptom:died corrupted Self:tikv-peer-22'
            group: region-20
      - text: 'slice[{}] out of bound[{}'
        sign: died
        quote: true
        source: src/raft_log.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft_log.rs:512] ["slice[7] out of bound[8,9], raft_id: 5, region_id: 4"]', means: 'symptom Text:"slice[7] out of bound[8,9]" Symptom:died Self:tikv-peer-5'}]
      - text: 'unstable.slice[{}] out of bound[{}'
        sign: died
        quote: true
        source: src/log_unstable.rs aafb07c
        samples:
          - line: '[2023/12/27 04:42:01.909 +08:00] [FATAL] [lib.rs:509] ["unstable.slice[28051, 28055] out of bound[28051, 28051], raft_id: 2010234007, region_id: 2010234004"]'
            means: 'symptom Text:"unstable.slice[28051, 28055] out of bound[28051, 28051]" Symptom:died Self:tikv-peer-2010234007'
            group: region-2010234004
      - text: 'hs.commit {commit:int} is out of range [{}, {last:int}]'
        sign: died
        quote: true
        source: src/raft.rs aafb07c
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [raft.rs:2833] ["hs.commit 90 is out of range [7, 80], raft_id: 5, region_id: 4"]', means: 'symptom Last:80 Commit:90 Text:"hs.commit 90 is out of range [7, 80]" Symptom:died Self:tikv-peer-5'}]
