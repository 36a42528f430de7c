# yaml-language-server: $schema=../../docs/lines.schema.json
dialects:
  # The words of eBay's NuRaft, also of ClickHouse Keeper.
  - name: NuRaft
    doc: >-
      NuRaft, and ClickHouse Keeper around it: elections with and without pre-vote, who leads, peers that are not heard or too far
      behind, members, snapshots. Its ids are small numbers; the address of one stands only in configurations.
    family: NuRaft
    rules:
      # NuRaft's lines at info and above, as ClickHouse Keeper and RaftKeeper print them.
      - text: Election timeout, initiate leader election
        sign: campaign
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Warning> RaftInstance: Election timeout, initiate leader election'
            means: 'symptom Symptom:campaign'
      - text: 'Server is elected as leader for term {term:int}'
        sign: role
        role: Leader
        unverified: true
      - text: Election completed, will ignore the voting result
        sign: noise
        unverified: true
      - text: 'cannot find leader!'
        sign: no_leader
        samples:
          - line: 'Feb 11 08:14:02 keeper-1 clickhouse-keeper[2023]: cannot find leader!'
            means: 'symptom Symptom:no_leader'
      - text: return null as leader does not exist in the current group
        sign: no_leader
        unverified: true
      - text: too many pre-vote rejections, probably this node is not receiving heartbeat from leader
        sign: vote_denied
        raises: nuraft/leader-not-heard
        samples:
          - line: '2026.03.02 08:00:08.551209 [ 60 ] {} <Fatal> RaftInstance: too many pre-vote rejections, probably this node is not receiving heartbeat from leader. we should re-establish the network connection'
            means: 'symptom Symptom:vote_denied Condition:nuraft/leader-not-heard'
      - text: too many pre-vote failures due to busy connection
        sign: no_leader
        what: connections are busy
        unverified: true
      - text: 'total {} nodes (including this node) responded for pre-vote (term {term:int}, live {}, dead {}), at least {} nodes should respond'
        sign: no_leader
        what: pre-vote
        unverified: true
      - text: '{count:int} nodes (out of {}, {} including learners) are not responding longer than {ms:int} ms, '
        sign: quorum_lost
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Warning> RaftInstance: 2 nodes (out of 3, 3 including learners) are not responding longer than 10000 ms, at least 2 nodes (including leader) should be alive to proceed commit'
            means: 'symptom Count:2 Duration:10s Symptom:quorum_lost'
      - text: got immediate re-elect request, resign now  # a leader without a quorum says so, too
        sign: noise
        unverified: true
      - text: FOLLOWER
        logger: RaftInstance
        sign: noise
        unverified: true
      - text: got graceful re-elect request
        sign: transfer
        what: resignation
        unverified: true
      - text: 'going to transfer leadership to {peer:int}'
        sign: transfer
        unverified: true
      - text: 'ready to resign, server id {peer:int}'
        sign: transfer
        unverified: true
      - text: 'Receive AppendEntriesRequest from another leader ({peer:int}) with same term'
        sign: id_conflict
        what: two leaders
        unverified: true
      - text: 'Receive InstallSnapshotRequest from another leader({peer:int}) with same term'
        sign: id_conflict
        what: two leaders
        unverified: true
      - text: 'parameters: timeout {timer:int} - {}, heartbeat {beat:int}, '
        sign: settings
        read:
          - {timer: '{election:ms}'}
          - {beat: '{heartbeat:ms}'}
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Information> RaftInstance: parameters: timeout 1000 - 2000, heartbeat 500, leadership expiry 10000, max batch 100, backoff 50, snapshot distance 10000'
            means: 'symptom Symptom:settings Election:1s Heartbeat:500ms'
      - text: 'parameters: election timeout range {timer:int} - {}, heartbeat {beat:int}, '
        sign: settings
        read:
          - {timer: '{election:ms}'}
          - {beat: '{heartbeat:ms}'}
        unverified: true
      - text: 'wait for HB, for {}'
        sign: noise
        unverified: true
      - text: '[PRIORITY] {}'
        sign: noise
        unverified: true
      - text: 'pre-vote term ({}) is different, reset it to {}'
        sign: noise
        unverified: true
      - text: 'pre-vote decision: {}'
        sign: noise
        unverified: true
      - text: 'reset RPC client for peer {peer:int}'
        sign: noise
        unverified: true
      - text: 'heartbeat timeout for {peer:int}'  # the time to send one has come
        sign: noise
        unverified: true
      - text: 'long pause warning to {peer:int} is too verbose'
        sign: contact_lost
        unverified: true
      - text: 'connection to peer {peer:int} is not active long time: {ms:int} ms, need reconnection for prevote'
        sign: contact_lost
        unverified: true
      - text: 'peer ({peer:int}) response error: {err}'
        sign: link_down
        way: out
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Warning> RaftInstance: peer (2) response error: failed to connect to peer 2, keeper-2:9234, error 111, Connection refused'
            means: 'symptom Text:"failed to connect to peer 2, keeper-2:9234, error 111, Connection refused" Symptom:link_down refused out Peer:2'
      - text: 'too verbose RPC error on peer ({peer:int})'
        sign: link_down
        way: out
        unverified: true
      - text: 'recovered from RPC failure from peer {peer:int}'
        sign: link_up
        unverified: true
      - text: 'connection to {peer:word} timeout (SSL '
        sign: link_down
        trouble: timed_out
        way: out
        unverified: true
      - text: 'failed SSL handshake with peer {peer:int}, {peer2:word}, error {err}'
        sign: link_down
        way: out
        cases: [{if: {trouble: unclear}, trouble: tls_other}]
        unverified: true
      - text: '{} connected to {peer:word} (as a client)'
        sign: link_up
        way: out
        unverified: true
      - text: 'failed to send prevote request: peer {peer:int} ({}) is busy'
        sign: send_dropped
        trouble: buffer_full
        unverified: true
      - text: 'failed to send vote request: peer {peer:int} ({}) is busy'
        sign: send_dropped
        trouble: buffer_full
        unverified: true
      - text: 'cancelled non-blocking client request '
        sign: request_failed
        unverified: true
      - text: 'cancelled {count:int} blocking client requests'
        sign: request_failed
        unverified: true
      - text: 'Receive a {what:word} message from peer {peer:int} with Result={:int}, Term={term:int}'
        sign: noise
        unverified: true
      - text: 'Receive a {what:word} message from {peer:int} with LastLogIndex='
        sign: noise
        unverified: true
      - text: 'Response back a {what:word} message to {peer:int} with Accepted='
        sign: noise
        unverified: true

      - text: 'log appending failed, '
        sign: storage_broken
        what: append
        unverified: true
      - text: log store flush failed
        sign: storage_broken
        what: flush
        unverified: true
      - text: log entry CRC mismatch
        sign: link_down
        trouble: corrupted
        way: in
        unverified: true
      - text: "rollback sm commit index from {commit:int} to {index:int}, it shouldn't happen and may indicate data loss"
        sign: entries_lost
        unverified: true
      - text: "Peer's lastLogIndex is too large {last:int} v.s. {index:int}"
        sign: entries_lost
        what: this leader is behind a follower
        unverified: true
      - text: 'rollback logs: {index:int} - {last:int}'
        sign: log_conflict
        unverified: true
      - text: invalid snapshot, this usually means a bug from state machine implementation
        sign: storage_broken
        trouble: corrupted
        what: snapshot
        unverified: true
      - text: 'system is running into fatal errors, failed to find a snapshot for peer {peer:int}'
        sign: died
        what: snapshot
        unverified: true
      - text: failed to apply the snapshot after log compacted
        sign: died
        what: snapshot
        unverified: true
      - text: 'successfully receive a snapshot (idx {index:int} term {logterm:int}) from leader'
        sign: snapshot_arrived
        unverified: true
      - text: 'snapshot idx {index:int} term {} is successfully applied'
        sign: snapshot_applied
        unverified: true
      - text: 'removed server {peer:int} from configuration'
        sign: member_removed
        unverified: true
      - text: shutting down raft core
        sign: stopping
        unverified: true
      - text: raft_server shutdown completed
        sign: stopping
        unverified: true

      - text: '[PRE-VOTE DONE] this node has been removed, stepping down'
        sign: self_removed
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> RaftInstance: [PRE-VOTE DONE] this node has been removed, stepping down'
            means: 'symptom Symptom:self_removed'
      - text: 'this server ({self:int}) has been removed from the cluster'
        sign: self_removed
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Information> RaftInstance: this server (3) has been removed from the cluster, will step down itself soon. config log idx 90'
            means: 'symptom Symptom:self_removed Self:3'
      - text: 'empty log at idx {index:int}, must be log corruption'
        sign: died
        what: log
        trouble: corrupted
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Fatal> RaftInstance: empty log at idx 90, must be log corruption'
            means: 'symptom Index:90 Text:"empty log at idx 90, must be log corruption" Symptom:died corrupted What:log'
      # ClickHouse Keeper. Its exceptions stand behind a prefix that varies.
      - text: '{}ailure to load from latest snapshot with index {index:int}{err}'
        sign: died
        what: snapshot
        cases: [{if: {err: '{}Unsupported snapshot version{}'}, trouble: version_mismatch}]
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 246. DB::Exception: Failure to load from latest snapshot with index 900: Unsupported snapshot version 8.'
            means: 'symptom Index:900 Text:"Code: 246. DB::Exception: Failure to load from latest snapshot with index 900: Unsupported snapshot version 8." Symptom:died version_mismatch What:snapshot'
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> KeeperStateMachine: Aborting because of failure to load from latest snapshot with index 900. Problematic snapshot can be removed but it will lead to data loss'
            means: 'symptom Index:900 Text:"Aborting because of failure to load from latest snapshot with index 900. Problematic snapshot can be removed but it will lead to data loss" Symptom:died unclear What:snapshot'
      - text: '{}Some records were lost, last committed log index {:int}, smallest available log index on disk {:int}. Manual intervention'
        sign: died
        what: log
        raises: nuraft/records-missing
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 246. DB::Exception: Some records were lost, last committed log index 0, smallest available log index on disk 901. Manual intervention is necessary for recovery'
            means: 'symptom Text:"Code: 246. DB::Exception: Some records were lost, last committed log index 0, smallest available log index on disk 901. Manual intervention is necessary for recovery" Symptom:died What:log Condition:nuraft/records-missing'
      - text: '{}Exception: Our server id {:int} not found in raft_configuration'
        sign: died
        what: flags
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 568. DB::Exception: Our server id 4 not found in raft_configuration section. (RAFT_ERROR)'
            means: 'symptom Text:"Code: 568. DB::Exception: Our server id 4 not found in raft_configuration section. (RAFT_ERROR)" Symptom:died What:flags'
      - text: '{}Exception: Raft config contains duplicate '
        sign: died
        what: flags
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 568. DB::Exception: Raft config contains duplicate ids: id 2 has been already added with endpoint k2:9234'
            means: 'symptom Text:"Code: 568. DB::Exception: Raft config contains duplicate ids: id 2 has been already added with endpoint k2:9234" Symptom:died What:flags'
      - text: "{}Exception: Mixing 'localhost' and non-local hostnames"
        sign: died
        what: flags
        quote: true
        samples:
          - line: "2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 568. DB::Exception: Mixing 'localhost' and non-local hostnames ('k2') in raft_configuration is not allowed."
            means: "symptom Text:\"Code: 568. DB::Exception: Mixing 'localhost' and non-local hostnames ('k2') in raft_configuration is not allowed.\" Symptom:died What:flags"
      - text: '{}Exception: Failed to wait RAFT initialization'
        sign: died
        what: server
        raises: nuraft/start-without-leader
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Error> Application: Code: 568. DB::Exception: Failed to wait RAFT initialization. (RAFT_ERROR)'
            means: 'symptom Text:"Code: 568. DB::Exception: Failed to wait RAFT initialization. (RAFT_ERROR)" Symptom:died What:server Condition:nuraft/start-without-leader'
      - text: 'This instance is in recovery mode. Until the quorum is restored'
        sign: membership
        what: forced
        raises: nuraft/recovery-mode
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Warning> KeeperServer: This instance is in recovery mode. Until the quorum is restored, no requests should be sent to any of the cluster instances.'
            means: 'symptom Symptom:membership What:forced Condition:nuraft/recovery-mode'
      - text: 'Config will be ignored because a server with ID {peer:int} is already present in the cluster on a different endpoint'
        sign: membership_refused
        raises: nuraft/endpoint-changed
        quote: true
        samples:
          - line: '2025.02.11 08:14:02.551209 [ 60 ] {} <Warning> RaftConfiguration: Config will be ignored because a server with ID 2 is already present in the cluster on a different endpoint (k2:9234).'
            means: 'symptom Text:"Config will be ignored because a server with ID 2 is already present in the cluster on a different endpoint (k2:9234)." Symptom:membership_refused Peer:2 Condition:nuraft/endpoint-changed'
      - text: '[ELECTION TIMEOUT] current role: {}, log last term {}, state term {term:int}, target p {}'
        sign: leader_lost
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Information> RaftInstance: [ELECTION TIMEOUT] current role: follower, log last term 5, state term 5, target p 1, my p 1, hb dead, pre-vote NOT done'
            means: 'symptom Term:5 Symptom:leader_lost'
      - text: '[PRE-VOTE INIT] my id {self:int}, my role {}, term {term:int}, log idx {index:int}, log term {logterm:int}'
        sign: campaign
        set: {type: MsgPreVote}
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [PRE-VOTE INIT] my id 7, my role 7, term 7, log idx 7, log term 7, priority (target 7 / mine 7)'
            means: 'symptom Type:MsgPreVote Term:7 LogTerm:7 Index:7 Symptom:campaign Self:7'
      - text: '[PRE-VOTE REQ] my role {}, from peer {peer:int}, log term: req {logterm:int} / mine {}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [PRE-VOTE REQ] my role 7, from peer 7, log term: req 7 / mine 7'
            means: 'symptom LogTerm:7 Symptom:noise Peer:7'
      - text: '[PRE-VOTE RESP] peer {peer:int} ({ok}), term {term:int}, resp term {}, my role {}'
        sign: vote_got
        set: {type: MsgPreVoteResp}
        cases: [{if: {ok: X}, sign: vote_denied}]
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [PRE-VOTE RESP] peer 3 (X), term 5, resp term 5, my role follower, dead 1, live 1, abandoned 0, num voting members 3, quorum 2'
            means: 'symptom Type:MsgPreVoteResp Term:5 Symptom:vote_denied Peer:3'
      - text: '[PRE-VOTE DONE] SUCCESS, term {term:int}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [PRE-VOTE DONE] SUCCESS, term 7'
            means: 'symptom Term:7 Symptom:noise'
      - text: '[PRE-VOTE] rejected by quorum, count {count:int}'
        sign: vote_denied
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [PRE-VOTE] rejected by quorum, count 7'
            means: 'symptom Count:7 Symptom:vote_denied'
      - text: '[VOTE INIT] my id {self:int}, my role {}, term {term:int}, log idx {index:int}, log term {logterm:int}'
        sign: campaign
        unverified: true
      - text: '[VOTE REQ] my role {}, from peer {peer:int}, log term: req {logterm:int} / mine {}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [VOTE REQ] my role 7, from peer 7, log term: req 7 / mine 7'
            means: 'symptom LogTerm:7 Symptom:noise Peer:7'
      - text: '[VOTE RESP] peer {peer:int} ({ok}), resp term {term:int}, my role {}'
        sign: vote_got
        cases: [{if: {ok: X}, sign: vote_denied}]
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [VOTE RESP] peer 2 (O), resp term 6, my role candidate, granted 2, responded 2, num voting members 3, quorum 2'
            means: 'symptom Term:6 Symptom:vote_got Peer:2'
      - text: '=== LEADER (term {term:int}) ==='
        sign: role
        role: Leader
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Information> RaftInstance:   === LEADER (term 6) ==='
            means: 'symptom Role:Leader Term:6 Symptom:role'
      - text: '[BECOME LEADER] appended new config at {index:int}'
        sign: noise
        unverified: true
      - text: '[BECOME FOLLOWER] term {term:int}'
        sign: role
        role: Follower
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [BECOME FOLLOWER] term 7'
            means: 'symptom Role:Follower Term:7 Symptom:role'
      - text: 'skipped sending msg to {peer:int} too long time'
        sign: contact_lost
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Warning> RaftInstance: skipped sending msg to 2 too long time, last streamed idx: 0, next log idx: 93, in-flight: 0 bytes'
            means: 'symptom Symptom:contact_lost Peer:2'
      - text: 'recovered from long pause to peer {peer:int}'
        sign: link_up
        unverified: true
      - text: 'connection to peer {peer:int} is not active long time: {ms:int} ms, force re-connect'
        sign: contact_lost
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: connection to peer 7 is not active long time: 7 ms, force re-connect'
            means: 'symptom Duration:7ms Symptom:contact_lost Peer:7'
      - text: 'Server {peer:int} is busy, skip the request'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: Server 7 is busy, skip the request'
            means: 'symptom Symptom:noise Peer:7'
      - text: '{count:int} nodes (out of {}) are not responding longer than {ms:int} ms, '
        sign: quorum_lost
        unverified: true
      - text: will yield the leadership of this node
        sign: quorum_lost
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Error> RaftInstance: will yield the leadership of this node'
            means: 'symptom Symptom:quorum_lost'
      - text: 'appending entries from peer {peer:int} took long time ({ms:int} ms)'
        sign: append_slow
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Warning> RaftInstance: appending entries from peer 2 took long time (1203 ms)#012req type: 3'
            means: 'symptom Duration:1.203s Symptom:append_slow Peer:2'
      - text: 'heartbeat or append_entries request arrives after {ms:int} ms, which is larger than the limit: '
        sign: link_slow
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: heartbeat or append_entries request arrives after 7 ms, which is larger than the limit: 7 ms, reject it'
            means: 'symptom Duration:7ms Symptom:link_slow'
      - text: 'declined append: peer {peer:int}, prev next log idx {index:int}, resp next {last:int}'
        sign: append_refused
        way: in
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: declined append: peer 7, prev next log idx 7, resp next 7, new next log idx 7, my start idx: 7, my last idx: 7'
            means: 'symptom Index:7 Last:7 Symptom:append_refused in Peer:7'
      - text: 'deny, req term {term:int}, my term {}, req log idx {index:int}, my log idx {last:int}'
        sign: append_refused
        way: out
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: deny, req term 7, my term 7, req log idx 7, my log idx 7, receiving snapshot 7'
            means: 'symptom Term:7 Index:7 Last:7 Symptom:append_refused out'
      - text: '[LOG XX] req log idx: {index:int}, req log term: {logterm:int}, my last log idx: {last:int}'
        sign: append_refused
        way: out
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: [LOG XX] req log idx: 7, req log term: 7, my last log idx: 7, my log (7) term: 7'
            means: 'symptom LogTerm:7 Index:7 Last:7 Symptom:append_refused out'
      - text: '[LOG OK] '
        sign: noise
        unverified: true
      - text: 'append_entries for {peer:int} with LastLogIndex='
        sign: noise
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Debug> RaftInstance: append_entries for 2 with LastLogIndex=92, LastLogTerm=6, EntriesLength=1, CommitIndex=91, Term=6, peer_last_sent_idx 92'
            means: 'symptom Symptom:noise Peer:2'
      - text: EMPTY PAYLOAD
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: EMPTY PAYLOAD'
            means: 'symptom Symptom:noise'
      - text: 'from peer {peer:int}, req type: '
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: from peer 7, req type: 7, req term: 7, req l idx: 7 (7), req c idx: 7, my term: 7, my role: 7'
            means: 'symptom Symptom:noise Peer:7'
      - text: 'handle append entries resp (from {peer:int})'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: handle append entries resp (from 7), resp.get_next_idx(): 7'
            means: 'symptom Symptom:noise Peer:7'
      - text: 'peer {peer:int}, prev matched idx: '
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: peer 7, prev matched idx: 7, new matched idx: 7'
            means: 'symptom Symptom:noise Peer:7'
      - text: 'trigger commit upto {commit:int}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: trigger commit upto 7, current quick commit index 7'
            means: 'symptom Commit:7 Symptom:noise'
      - text: 'local log idx {last:int}, target_commit_idx '
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: local log idx 7, target_commit_idx 7, quick_commit_index_ 7, state_->get_commit_idx() 7'
            means: 'symptom Last:7 Symptom:noise'
      - text: 'commit upto {commit:int}, current idx '
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: commit upto 7, current idx 7'
            means: 'symptom Commit:7 Symptom:noise'
      - text: 'DONE: commit upto {commit:int}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: DONE: commit upto 7, current idx 7'
            means: 'symptom Commit:7 Symptom:noise'
      - text: 'send snapshot peer {peer:int}, peer log idx: {index:int}'
        sign: snapshot_sent
        unverified: true
      - text: 'trying to sync snapshot with last index {index:int} to peer {peer:int}'
        sign: snapshot_sent
        unverified: true
      - text: 'snapshot install task for peer {peer:int} timed out: {ms:int} ms'
        sign: snapshot_send_failed
        trouble: timed_out
        unverified: true
      - text: 'creating a snapshot for index {index:int}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: creating a snapshot for index 7'
            means: 'symptom Index:7 Symptom:noise'
      - text: 'create snapshot idx {index:int} log_term {}'
        sign: snapshot_made
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: create snapshot idx 7 log_term 7[ done: 7 us elapsed]'
            means: 'symptom Index:7 Symptom:snapshot_made'
      - text: 'log_store_ compact upto {index:int}'
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: log_store_ compact upto 7'
            means: 'symptom Index:7 Symptom:noise'
      - text: 'new configuration: log idx {index:int}, prev log idx '
        sign: noise
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: new configuration: log idx 7, prev log idx 7'
            means: 'symptom Index:7 Symptom:noise'
      - text: 'my id: {self:int}, leader: {peer:int}, term: {term:int}'
        sign: leader
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Information> RaftInstance: my id: 1, leader: 2, term: 6'
            means: 'symptom Term:6 Symptom:leader Self:1 Peer:2'
      - text: 'my id: {self:int}, leader: -1, term: {term:int}'
        sign: leader_lost
        unverified: true
      - text: 'peer {peer:int}: DC ID {}, {peer2:word}, voting member'
        sign: peer
        samples:
          - line: '2024.05.06 10:11:14.638046 [ 31337 ] {} <Information> RaftInstance: peer 2: DC ID 0, keeper2:9234, voting member, 1'
            means: 'symptom Symptom:peer Peer:2=keeper2:9234'
      - text: 'peer {peer:int}: DC ID {}, {peer2:word}, learner'
        sign: peer
        what: learner
        unverified: true
      - text: 'server {peer:int} is added to cluster'
        sign: member_added
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: server 7 is added to cluster'
            means: 'symptom Symptom:member_added Peer:7'
      - text: 'server {peer:int} is removed from cluster'
        sign: member_removed
        samples:
          - line: '2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: server 7 is removed from cluster'
            means: 'symptom Symptom:member_removed Peer:7'
      - text: 'failed to connect to peer {peer:int}, {peer2:word}, {err}'
        sign: link_down
        way: out
        unverified: true
      - text: 'session {} failed to read rpc header from socket {} due to error {err}'
        sign: link_down
        way: in
        unverified: true
