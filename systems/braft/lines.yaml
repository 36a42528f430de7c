# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # The peer has responded with this error.
  peer-id: &peer-id
    - {if: {event.text: '{}peer_id not exist{}'}, sign: peer_refuses, trouble: peer_mismatch, raises: peer-id-unknown}

dialects:
  # braft, on which SOFAJRaft is modelled. Nodes are group:ip:port:index, and peers are ip:port:index.
  - name: braft
    doc: >-
      braft, with the related lines of Typesense (also Vearch, Curve, BaikalDB): startup, elections, leaders, quorum loss, rejected
      appends, failed RPCs, storage, membership, snapshots.
    family: Raft
    finish: splitBraftNodes
    rules:
      - text: 'node {self:word} init, term: {term:int} last_log_id: (index={last:int},term={}) conf: {conf} old_conf:'
        sign: started
        samples:
          - line: 'I20250211 08:14:02.551209   316 node.cpp:560] node default_group:10.7.0.4:8107:8108 init, term: 6 last_log_id: (index=4410,term=6) conf: 10.7.0.4:8107:8108,10.7.0.5:8107:8108 old_conf: '
            means: 'symptom Term:6 Last:4410 Text:"10.7.0.4:8107:8108,10.7.0.5:8107:8108" Symptom:started Self:10.7.0.4:8107:8108 Members:10.7.0.4:8107:8108 10.7.0.5:8107:8108'
            group: default_group
      - text: 'node {self:word} shutdown, current_term {term:int} state'
        sign: stopping
        unverified: true
      - text: 'node {self:word} reset_election_timeout, current_term {} new election_timeout {timer:int} '
        sign: settings
        read: {timer: '{election:ms}'}
        unverified: true

      # Elections.
      - text: 'node {self:word} term {term:int} start pre_vote'
        sign: campaign
        set: {type: MsgPreVote}
        samples:
          - line: 'I20250211 08:14:02.551209   316 node.cpp:1579] node default_group:10.7.0.4:8107:8108 term 6 start pre_vote'
            means: 'symptom Type:MsgPreVote Term:6 Symptom:campaign Self:10.7.0.4:8107:8108'
            group: default_group
      - text: 'node {self:word} term {term:int} start vote and grant vote self'
        sign: campaign
        unverified: true
      - text: 'node {self:word} term {term:int} retry elect'
        sign: campaign
        unverified: true
      - text: "node {self:word} can't do pre_vote as it is not in {conf}"
        sign: campaign_barred
        what: not a member
        samples:
          - line: "W20250211 08:14:02.551209   316 node.cpp:1589] node default_group:10.7.0.4:8107:8108 can't do pre_vote as it is not in 10.7.0.9:8107:8108"
            means: 'symptom Text:"10.7.0.9:8107:8108" Symptom:campaign_barred Self:10.7.0.4:8107:8108 Members:10.7.0.9:8107:8108 What:not a member'
            group: default_group
      - text: "node {self:word} can't do elect_self as it is not in {conf}"
        sign: campaign_barred
        what: not a member
        unverified: true
      - text: "node {self:word} term {term:int} doesn't do pre_vote when installing snapshot"
        sign: campaign_barred
        what: installing snapshot
        unverified: true
      - text: 'node {self:word} term {term:int} become leader of group {conf}'
        sign: role
        role: Leader
        samples:
          - line: 'I20250211 08:14:02.551209   316 node.cpp:1836] node default_group:10.7.0.4:8107:8108 term 7 become leader of group 10.7.0.4:8107:8108,10.7.0.5:8107:8108'
            means: 'symptom Role:Leader Term:7 Text:"10.7.0.4:8107:8108,10.7.0.5:8107:8108" Symptom:role Self:10.7.0.4:8107:8108 Members:10.7.0.4:8107:8108 10.7.0.5:8107:8108'
            group: default_group
      - text: 'node {self:word} term {} stepdown from {} new_term {term:int}'
        sign: role
        role: Follower
        unverified: true
      - text: "node {self:word} term {term:int} steps down when alive nodes don't satisfy quorum dead_nodes: {text} conf: {conf}"
        sign: quorum_lost
        samples:
          - line: "W20250211 08:14:02.551209   316 node.cpp:760] node default_group:10.7.0.4:8107:8108 term 7 steps down when alive nodes don't satisfy quorum dead_nodes: 10.7.0.5:8107:8108,10.7.0.6:8107:8108 conf: 10.7.0.4:8107:8108,10.7.0.5:8107:8108,10.7.0.6:8107:8108"
            means: 'symptom Term:7 Text:"10.7.0.5:8107:8108,10.7.0.6:8107:8108" Symptom:quorum_lost Self:10.7.0.4:8107:8108 Members:10.7.0.4:8107:8108 10.7.0.5:8107:8108 10.7.0.6:8107:8108'
            group: default_group
      - text: 'node {self:word} term {term:int} steps down when reaching vote timeout'
        sign: no_leader
        what: election
        unverified: true
      - text: 'node {self:word} received PreVoteResponse from {peer:word} term {term:int} granted {granted:word}'
        sign: vote_got
        set: {type: MsgPreVote}
        cases: [{if: {granted: ['0', 'false{}']}, sign: vote_denied}]
        samples:
          - line: 'I20250211 08:14:02.551209   316 node.cpp:1540] node default_group:10.7.0.4:8107:8108 received PreVoteResponse from 10.7.0.5:8107:8108 term 6 granted 0 rejected_by_lease 1 disrupted 0'
            means: 'symptom Type:MsgPreVote Term:6 Symptom:vote_denied Self:10.7.0.4:8107:8108 Peer:10.7.0.5:8107:8108'
            group: default_group
      - text: 'node {self:word} received RequestVoteResponse from {peer:word} term {term:int} granted {granted:word}'
        sign: vote_got
        cases: [{if: {granted: ['0', 'false{}']}, sign: vote_denied}]
        unverified: true
      - text: 'node {self:word} received PreVoteResponse from {peer:word} error: {err}'
        sign: link_down
        way: out
        cases: *peer-id
        what: vote
        unverified: true
      - text: 'node {self:word} received RequestVoteResponse from {peer:word} error: {err}'
        sign: link_down
        way: out
        cases: *peer-id
        what: vote
        unverified: true
      - text: 'node {self:word} request PreVote from {peer:word} error: {err}'
        sign: link_down
        way: out
        cases: *peer-id
        what: vote
        samples:
          - line: 'W20250211 08:14:02.551209   316 node.cpp:1480] node default_group:10.7.0.4:8107:8108 request PreVote from 10.7.0.5:8107:8108 error: [E110]Fail to connect SocketId=401@10.7.0.5:8107: Connection timed out'
            means: 'symptom Text:"[E110]Fail to connect SocketId=401@10.7.0.5:8107: Connection timed out" Symptom:link_down timed_out out Self:10.7.0.4:8107:8108 Peer:10.7.0.5:8107:8108 What:vote'
            group: default_group
      - text: 'node {self:word} received PreVote from {peer:word} in term {} current_term {term:int} granted {granted:word}'
        sign: vote_granted
        set: {type: MsgPreVote}
        cases: [{if: {granted: ['0', 'false{}']}, sign: vote_refused}]
        unverified: true
      - text: 'node {self:word} received RequestVote from {peer:word} in term '
        sign: noise
        unverified: true
      - text: 'node {self:word} ignore PreVote from {peer:word} in term {term:int} '
        sign: lower_term
        set: {type: MsgPreVote}
        unverified: true
      - text: 'node {self:word} ignore RequestVote from {peer:word} in term {term:int} '
        sign: lower_term
        unverified: true
      - text: 'node {self:word} received {:name} {}Response from {peer:word} '  # stale and invalid ones
        sign: noise
        unverified: true
      - text: 'Another peer {other:word} declares that it is the leader at term={term:int} which was occupied by leader='
        sign: id_conflict
        what: two leaders
        samples:
          - line: 'E20250211 08:14:02.551209   316 node.cpp:2300] Another peer default_group:10.7.0.5:8107:8108 declares that it is the leader at term=7 which was occupied by leader=10.7.0.4:8107:8108'
            means: 'symptom Term:7 Symptom:id_conflict Peer:10.7.0.5:8107:8108 What:two leaders'
            group: default_group

      # Transfers and members.
      - text: 'node {self:word} starts to transfer leadership to {peer:word}'
        sign: transfer
        unverified: true
      - text: 'node {self:word} received handle_timeout_now_request from {} at term={term:int}'
        sign: transfer
        unverified: true
      - text: 'node {self:word} failed to transfer leadership to peer={peer:word}'
        sign: transfer_failed
        unverified: true
      - text: 'node {self:word} refused to transfer leadership to peer {peer:word} '
        sign: transfer_failed
        unverified: true
      - text: 'node {self:word} fail to transfer leadership, '
        sign: transfer_failed
        unverified: true
      - text: 'node {self:word} set_peer from {} to {conf}'
        sign: membership
        what: forced
        unverified: true
      - text: 'node {self:word} reset_peers to {conf} from empty'
        sign: membership
        what: forced
        unverified: true
      - text: 'node {self:word} set empty peers'
        sign: membership
        what: forced
        unverified: true
      - text: "node {self:word} is in state {text}, can't reset_peer"
        sign: membership_refused
        cases: [{if: {message: '{} is in state ERROR,{}'}, raises: error-state}]
        unverified: true
      - text: 'node {self:word} reset_peer need wait current conf change'
        sign: membership_refused
        unverified: true
      - text: 'Node {self:word} fail to catch up peer {peer:word} when trying to change peers'
        sign: membership_refused
        what: catchup
        unverified: true
      - text: 'node {self:word} reset ConfigurationCtx'
        sign: noise
        unverified: true

      # Replication.
      - text: 'node {self:word} reject term_unmatched AppendEntries from {peer:word} in term {term:int} prev_log_index {index:int} prev_log_term {logterm:int} local_prev_log_term {} last_log_index {last:int}'
        sign: append_refused
        way: out
        samples:
          - line: 'W20250211 08:14:02.551209   316 node.cpp:2308] node default_group:10.7.0.4:8107:8108 reject term_unmatched AppendEntries from 10.7.0.5:8107:8108 in term 7 prev_log_index 4410 prev_log_term 7 local_prev_log_term 0 last_log_index 4200 entries_size 0 from_append_entries_cache: 0'
            means: 'symptom Term:7 LogTerm:7 Index:4410 Last:4200 Symptom:append_refused out Self:10.7.0.4:8107:8108 Peer:10.7.0.5:8107:8108'
            group: default_group
      - text: 'node {self:word} ignore stale AppendEntries from {peer:word} in term {term:int}'
        sign: lower_term
        unverified: true
      - text: 'node {self:word} cache out-of-order AppendEntries from {peer:word}'
        sign: noise
        unverified: true
      - text: 'node {self:word} received append entries while installing snapshot'
        sign: noise
        unverified: true
      - text: 'Group {group:name} fail to issue RPC to {peer:word} _consecutive_error_times={count:int}, {err}'
        sign: link_down
        way: out
        cases: *peer-id
        samples:
          - line: 'W20250211 08:14:02.551209   316 replicator.cpp:292] Group default_group fail to issue RPC to 10.7.0.5:8107:8108 _consecutive_error_times=31, [E111]Fail to connect: Connection refused'
            means: 'symptom Count:31 Text:"[E111]Fail to connect: Connection refused" Symptom:link_down refused out Peer:10.7.0.5:8107:8108'
            group: default_group
      - text: 'Group {group:name} Fail to start replicator to peer={peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'node {self:word} channel init failed, addr{}'
        sign: noise
        unverified: true
      - text: "Group {group:name} peer={peer:word} declares that log at index=0 doesn't match"
        sign: append_refused
        unverified: true
      - text: 'leader append entry latency us {us:int} greater than '
        sign: append_slow
        read: {us: '{dur:us}'}
        samples:
          - line: 'W20250211 08:14:02.551209   316 node.cpp:2050] leader append entry latency us 912044 greater than 500000 write 4096 node default_group:10.7.0.4:8107:8108 log_index [4411, 4412]'
            means: 'symptom Duration:912.044ms Symptom:append_slow'
      - text: 'follower append entry latency us {us:int} greater than '
        sign: append_slow
        read: {us: '{dur:us}'}
        unverified: true
      - text: 'append entry rpc latency us {us:int} greater than {} Group {group:name} to peer {peer:word}'
        sign: link_slow
        read: {us: '{dur:us}'}
        unverified: true
      - text: 'Replicator={} is {}'
        sign: noise
        unverified: true
      - text: 'Group {group:name} Replicator={}'
        sign: noise
        unverified: true
      - text: 'send HeartbeatRequest to {}'
        logger: replicator
        sign: noise
        unverified: true

      # Storage.
      - text: 'node {self:word} got error={err}'
        sign: storage_broken
        raises: error-state
        cases: [{if: {message: '{}StateMachineError{}'}, sign: apply_broken}]
        samples:
          - line: "W20250211 08:14:02.551209   316 node.cpp:1300] node default_group:10.7.0.4:8107:8108 got error={type=StateMachineError, error_code=10002, error_text=`StateMachine meet critical error'}"
            means: "symptom Text:\"{type=StateMachineError, error_code=10002, error_text=`StateMachine meet critical error'}\" Symptom:apply_broken unclear Self:10.7.0.4:8107:8108 Condition:error-state"
            group: default_group
      - text: 'node {self:word} append [{}, {}] failed'
        sign: storage_broken
        what: append
        unverified: true
      - text: 'node {self:word} fail to set_term_and_votedfor {}, error: {err}'
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'node {self:word} refuse to vote for {peer:word} because failed to set_votedfor it, error: {err}'
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'node {self:word} init_{what:name} failed'
        sign: storage_broken
        unverified: true
      - text: 'node {self:word} is initialized with inconsitency log: {err}'
        sign: storage_broken
        trouble: corrupted
        what: log
        unverified: true
      - text: "Can't truncate logs before _applied_id={applied:int}, last_log_kept={index:int}"
        sign: storage_broken
        raises: indexes-conflict
        what: log
        unverified: true
      - text: 'Truncating storage to last_index_kept={index:int}'
        sign: log_conflict
        what: truncated after
        unverified: true
      - text: 'Found corrupted {:name} at offset={}'
        sign: storage_broken
        trouble: corrupted
        what: log
        unverified: true
      - text: 'data lost in a full segment, path: {} expect_last_index: {index:int} actual_last_index: {last:int}'
        sign: entries_lost
        unverified: true
      - text: 'closed segment has hole, path: '
        sign: storage_broken
        trouble: corrupted
        what: log
        unverified: true
      - text: 'open segment has hole, path: '
        sign: storage_broken
        trouble: corrupted
        what: log
        unverified: true
      - text: 'truncate last uncompleted write entry, path: '
        sign: noise
        unverified: true
      - text: 'Fail to write to fd={}, path: {err}'
        sign: storage_broken
        what: append
        unverified: true
      - text: 'Fail to save meta to {}'
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'log {:name}_meta {} first_log_index: '
        sign: noise
        unverified: true

      # Snapshots.
      - text: 'node {self:word} received InstallSnapshotRequest last_included_log_index={index:int} last_include_log_term={logterm:int} from {peer:word}'
        sign: snapshot_arrived
        unverified: true
      - text: 'node {self:word} send InstallSnapshotRequest to {peer:word} term {term:int} last_included_term {logterm:int} last_included_index {index:int}'
        sign: snapshot_sent
        unverified: true
      - text: 'Group {group:name} Fail to install snapshot at peer={peer:word}, {err}'
        sign: snapshot_send_failed
        unverified: true
      - text: 'node {self:word} fail to save snapshot'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'Fail to load snapshot from {}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'node {self:word} starts to do snapshot'
        sign: noise
        unverified: true

      # Typesense.
      - text: 'Node becomes leader, term: {term:int}'
        sign: role
        role: Leader
        unverified: true
      - text: 'Node with no leader. Resetting peers of size: {count:int}'
        sign: no_leader
        what: peers are reset
        samples:
          - line: 'W20250211 08:14:02.551209   316 raft_server.cpp:717] Node with no leader. Resetting peers of size: 3'
            means: 'symptom Count:3 Symptom:no_leader What:peers are reset'
      - text: 'Multi-node with no leader: refusing to reset peers'
        sign: no_leader
        unverified: true
      - text: '{count:int} lagging entries > healthy {:name} lag of '
        sign: apply_behind
        unverified: true
      - text: '{count:int} queued writes > healthy {:name} lag of '
        sign: apply_behind
        unverified: true
      - text: 'Term: {term:int}, last_index index: {last:int}, committed_index: {commit:int}, known_applied_index: {applied:int}'
        sign: noise
        unverified: true
      - text: 'Term: {term:int}, pending_queue: {}, last_index: {last:int}, committed: {commit:int}, known_applied: {applied:int}'
        sign: noise
        unverified: true
