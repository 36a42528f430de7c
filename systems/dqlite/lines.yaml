# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # A result names the index that it rejects, or 0.
  rejected: &rejected
    - {if: {rejected: '0'}}
    - {if: {rejected: '{index}'}, sign: append_refused, clear: way}
  # A write has failed unless its status is 0.
  write-status: &write-status
    - {if: {status: '0'}}
    - {if: {status: '{text=status }'}, sign: storage_broken, what: append}

dialects:
  # The traces of dqlite's Raft library in C. Only the source file identifies a message's type. A follower's responses are not traced,
  # so the lines are symptoms, not messages.
  - name: dqlite
    doc: >-
      the traces of dqlite (LIBDQLITE_TRACE) and of its Raft library: incoming requests and results, elections, conflicts,
      snapshots.
    family: Raft
    applies: {logger: '{}.c'}
    rules:
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} leader_commit: {commit:int} n_entries: {} term: {term:int}'
        sign: leader
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvAppendEntries   src/raft/recv_append_entries.c:36 self: 1 from: 2@10.0.0.2:9000 leader_commit: 41 n_entries: 1 prev_log_index: 42 prev_log_term: 3, term: 4'
            means: 'symptom Term:4 Commit:41 Symptom:leader Self:1 Peer:2=10.0.0.2:9000'
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} last_log_index: {last:int} rejected: {rejected:int}{} term: {term:int}'
        sign: link_up
        way: in
        cases: *rejected
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvAppendEntriesResult src/raft/recv_append_entries_result.c:22 self: 1 from: 2@10.0.0.2:9000 last_log_index: 43 rejected: 0 term: 4'
            means: 'symptom Term:4 Last:43 Symptom:link_up in Self:1 Peer:2=10.0.0.2:9000'
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvAppendEntriesResult src/raft/recv_append_entries_result.c:22 self: 1 from: 2@10.0.0.2:9000 last_log_index: 12 rejected: 43 term: 4'
            means: 'symptom Term:4 Index:43 Last:12 Symptom:append_refused Self:1 Peer:2=10.0.0.2:9000'
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} last_log_index: {last:int} rejected: {rejected:int}'
        sign: link_up
        way: in
        cases: *rejected
        unverified: true
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} candidate_id: {} disrupt_leader: {} last_log_index: {index:int} last_log_term: {logterm:int} pre_vote: {} term: {term:int}'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvRequestVote     src/raft/recv_request_vote.c:22 self: 1 from: 3@10.0.0.3:9000 candidate_id: 3 disrupt_leader: 0 last_log_index: 43 last_log_term: 4 pre_vote: 1 term: 5'
            means: 'symptom Term:5 LogTerm:4 Index:43 Symptom:noise Self:1 Peer:3=10.0.0.3:9000'
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} term: {term:int} vote_granted: {granted:int} pre_vote: {ahead:int}'
        sign: vote_got
        cases:
          - {if: {granted: '1', ahead: '1'}, set: {type: MsgPreVote}}
          - {if: {granted: '1'}}
          - {if: {ahead: '1'}, sign: vote_denied, set: {type: MsgPreVote}}
          - {sign: vote_denied}
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvRequestVoteResult src/raft/recv_request_vote_result.c:22 self: 1 from: 3@10.0.0.3:9000 term: 5 vote_granted: 1 pre_vote: 0 version: 2'
            means: 'symptom Term:5 Symptom:vote_got Self:1 Peer:3=10.0.0.3:9000'
      - text: 'self: {self:int} from: {peer:int}@{peer2:word} {}'
        sign: noise
        unverified: true
      - text: 'send {count:int} entries starting at {} to server {peer:int} (last index {last:int})'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  sendAppendEntries   src/raft/replication.c:140 send 1 entries starting at 42 to server 2 (last index 43)'
            means: 'symptom Last:43 Count:1 Symptom:noise Peer:2'
      - text: 'failed to send append entries to server {peer:int}: {err}'
        sign: link_down
        way: out
        what: append
        cases: [{if: {message: '{}: I/O error'}, trouble: closed}]  # the write to its socket failed
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  sendAppendEntriesCb src/raft/replication.c:77 failed to send append entries to server 2: no connection to remote server available'
            means: 'symptom Text:"no connection to remote server available" Symptom:link_down unclear out Peer:2 What:append'
      - text: 'old_state: {} new_state: {role:word}'
        sign: role
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  convertSetState     src/raft/convert.c:22 old_state: follower new_state: candidate'
            means: 'symptom Role:Candidate Symptom:role'
      - text: 'old_state: {} new_state: unavailable'
        sign: unknown_error
        unverified: true
      - text: 'beginning of term {term:int}'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/convert.c:36 beginning of term 5'
            means: 'symptom Term:5 Symptom:noise'
      - text: convert to candidate and start new election
        sign: campaign
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  convertToCandidate  src/raft/tick.c:122 convert to candidate and start new election'
            means: 'symptom Symptom:campaign'
      - text: "append in progress -> don't convert to candidate"
        sign: campaign_barred
        what: append in progress
        samples:
          - line: "LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/tick.c:36 append in progress -> don't convert to candidate"
            means: 'symptom Symptom:campaign_barred What:append in progress'
      - text: 'votes quorum reached -> convert to leader'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 votes quorum reached -> convert to leader'
            means: 'symptom Symptom:noise'
      - text: votes quorum not reached
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 votes quorum not reached'
            means: 'symptom Symptom:noise'
      - text: 'vote granted to {peer:int}'
        sign: vote_granted
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  electionVote        src/raft/election.c:300 vote granted to 3'
            means: 'symptom Symptom:vote_granted Peer:3'
      - text: 'local log is empty -> granting vote'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 local log is empty -> granting vote'
            means: 'symptom Symptom:noise'
      - text: 'remote log equal or longer than local -> granting vote'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 remote log equal or longer than local -> granting vote'
            means: 'symptom Symptom:noise'
      - text: 'local server already voted -> not granting vote'
        sign: vote_refused
        what: voted already
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 local server already voted -> not granting vote'
            means: 'symptom Symptom:vote_refused What:voted already'
      - text: 'local server has a leader -> reject'
        sign: vote_ignored
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/election.c:36 local server has a leader -> reject'
            means: 'symptom Symptom:vote_ignored'
      - text: 'unable to contact majority of cluster -> step down'
        sign: quorum_lost
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  tickLeader          src/raft/tick.c:122 unable to contact majority of cluster -> step down'
            means: 'symptom Symptom:quorum_lost'
      - text: 'remote term is {} -> bump term'
        sign: higher_term
        unverified: true
      - text: 'remote term is lower -> reject'
        sign: lower_term
        unverified: true
      - text: 'log mismatch -> truncate ({index:int})'
        sign: log_conflict
        what: truncated from
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 log mismatch -> truncate (43)'
            means: 'symptom Index:43 Symptom:log_conflict What:truncated from'
      - text: 'log mismatch -> send old entries to {peer:int}'
        sign: append_refused
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 log mismatch -> send old entries to 2'
            means: 'symptom Symptom:append_refused Peer:2'
      - text: 'no entry at index {index:int} -> reject'
        sign: append_refused
        way: out
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  checkLogMatching    src/raft/replication.c:900 no entry at index 120 -> reject'
            means: 'symptom Index:120 Symptom:append_refused out'
      - text: 'previous term mismatch -> reject'
        sign: append_refused
        way: out
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 previous term mismatch -> reject'
            means: 'symptom Symptom:append_refused out'
      - text: 'missing entry at index {index:int} -> send snapshot'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 missing entry at index 43 -> send snapshot'
            means: 'symptom Index:43 Symptom:noise'
      - text: 'sending snapshot with last index {index:int} to {peer:int}'
        sign: snapshot_sent
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 sending snapshot with last index 43 to 2'
            means: 'symptom Index:43 Symptom:snapshot_sent Peer:2'
      - text: 'snapshot {index:int} at term {logterm:int}: {err}'
        sign: storage_broken
        what: snapshot
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 snapshot 43 at term 4: no space left on device'
            means: 'symptom LogTerm:4 Index:43 Text:"no space left on device" Symptom:storage_broken disk_full What:snapshot'
      - text: 'restored snapshot with last index {index:int}'
        sign: snapshot_applied
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 restored snapshot with last index 43'
            means: 'symptom Index:43 Symptom:snapshot_applied'
      - text: 'leader: written {count:int} entries starting at {}: status {status:int}'
        sign: noise
        cases: *write-status
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  appendLeaderCb      src/raft/replication.c:400 leader: written 1 entries starting at 43: status 18'
            means: 'symptom Count:1 Text:"status 18" Symptom:storage_broken What:append'
      - text: 'I/O completed on follower: status {status:int}'
        sign: noise
        cases: *write-status
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 I/O completed on follower: status 0'
            means: 'symptom Symptom:noise'
      - text: 'new commit index {commit:int}'
        sign: noise
        samples:
          - line: 'LIBRAFT   1715000000123456789 src/replication.c:120 new commit index 43'
            means: 'symptom Commit:43 Symptom:noise'
      - text: 'Apply indexed {}'
        sign: noise
        samples:
          - line: 'LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  f   src/raft/replication.c:36 Apply indexed 1...3'
            means: 'symptom Symptom:noise'
      # libraft 0.15 prints no space after a colon, and roles as numbers.
      - text: 'self:{self:int} from:{peer:int}@{peer2:word} leader_commit:{commit:int} n_entries:{}, term:{term:int}'
        sign: leader
        samples:
          - line: 'LIBRAFT   1798505654738457629 src/recv_append_entries.c:36 self:7814522902737937527 from:3297041220608546238@127.0.0.1:35173 leader_commit:5 n_entries:3 prev_log_index:2 prev_log_term:1, term:1'
            means: 'symptom Term:1 Commit:5 Symptom:leader Self:7814522902737937527 Peer:3297041220608546238=127.0.0.1:35173'
      - text: 'self:{self:int} from:{peer:int}@{peer2:word} last_log_index:{last:int} rejected:{rejected:int} term:{term:int}'
        sign: link_up
        way: in
        cases: *rejected
        samples:
          - line: 'LIBRAFT   1798505653864236080 src/recv_append_entries_result.c:24 self:3297041220608546238 from:3048626922354230573@127.0.0.1:35181 last_log_index:0 rejected:4 term:1'
            means: 'symptom Term:1 Index:4 Last:0 Symptom:append_refused Self:3297041220608546238 Peer:3048626922354230573=127.0.0.1:35181'
      - text: 'self:{self:int} from:{peer:int}@{peer2:word} term:{term:int} vote_granted:{granted:int} pre_vote:'
        sign: vote_got
        cases: [{if: {granted: '0'}, sign: vote_denied}]
        samples:
          - line: 'LIBRAFT   1798505707034196505 src/recv_request_vote_result.c:27 self:3297041220608546238 from:12287561199630426205@127.0.0.1:42231 term:3 vote_granted:1 pre_vote:2'
            means: 'symptom Term:3 Symptom:vote_got Self:3297041220608546238 Peer:12287561199630426205=127.0.0.1:42231'
      - text: 'self:{self:int} from:{peer:int}@{peer2:word} candidate_id:'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505664846499785 src/recv_request_vote.c:32 self:3297041220608546238 from:12287561199630426205@127.0.0.1:42231 candidate_id:12287561199630426205 disrupt_leader:1 last_log_index:66 last_log_term:1 pre_vote:0 term:2'
            means: 'symptom Symptom:noise Self:3297041220608546238 Peer:12287561199630426205=127.0.0.1:42231'
      - text: 'self:{self:int} from:{peer:int}@{peer2:word} last_log_index:{:int} last_log_term:'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505664844737314 src/recv_timeout_now.c:29 self:12287561199630426205 from:3297041220608546238@127.0.0.1:43973 last_log_index:66 last_log_term:1 term:1'
            means: 'symptom Symptom:noise Self:12287561199630426205 Peer:3297041220608546238=127.0.0.1:43973'
      - text: 'old_state:{:int} new_state:1'
        sign: role
        role: Follower
        samples:
          - line: 'LIBRAFT   1798505652796433821 src/convert.c:23 old_state:0 new_state:1'
            means: 'symptom Role:Follower Symptom:role'
      - text: 'old_state:{:int} new_state:2'
        sign: role
        role: Candidate
        samples:
          - line: 'LIBRAFT   1798505652796441295 src/convert.c:23 old_state:1 new_state:2'
            means: 'symptom Role:Candidate Symptom:role'
      - text: 'old_state:{:int} new_state:3'
        sign: role
        role: Leader
        samples:
          - line: 'LIBRAFT   1798505652796446835 src/convert.c:23 old_state:2 new_state:3'
            means: 'symptom Role:Leader Symptom:role'
      - text: 'old_state:{:int} new_state:0'
        sign: stopping
        samples:
          - line: 'LIBRAFT   1798505664851920947 src/convert.c:23 old_state:1 new_state:0'
            means: 'symptom Symptom:stopping'
      - text: 'current_term:{term:int} voted_for:{} start_index:'
        sign: started
        samples:
          - line: 'LIBRAFT   1798505652796404045 src/start.c:151 current_term:1 voted_for:0 start_index:1 n_entries:1'
            means: 'symptom Term:1 Symptom:started'
      - text: 'id:{peer:int} address:{peer2:word} role:1'
        sign: peer
        samples:
          - line: 'LIBRAFT   1798505652796422740 src/configuration.c:348 id:3297041220608546238 address:127.0.0.1:35173 role:1'
            means: 'symptom Symptom:peer Peer:3297041220608546238=127.0.0.1:35173'
      - text: 'transfer to {peer:int}'
        sign: transfer
        samples:
          - line: 'LIBRAFT   1798505664844660010 src/client.c:406 transfer to 12287561199630426205'
            means: 'symptom Symptom:transfer Peer:12287561199630426205'
      - text: 'start new election'
        sign: campaign
        samples:
          - line: 'LIBRAFT   1798505709052482176 src/tick.c:72 start new election'
            means: 'symptom Symptom:campaign'
      - text: 'remote term {:int} is higher than {:int} -> bump local term'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505654738472898 src/recv.c:127 remote term 1 is higher than 0 -> bump local term'
            means: 'symptom Symptom:noise'
      - text: 'self elect and convert to leader'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505652796443208 src/convert.c:168 self elect and convert to leader'
            means: 'symptom Symptom:noise'
      - text: 'clear {:name} state'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505652796439000 src/convert.c:38 clear follower state'
            means: 'symptom Symptom:noise'
      - text: 'no pre_vote: '
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505664847600556 src/recv_request_vote.c:92 no pre_vote: current_term:2 term:2'
            means: 'symptom Symptom:noise'
      - text: 'local server is not candidate'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505707109946278 src/recv_request_vote_result.c:37 local server is not candidate -> ignore'
            means: 'symptom Symptom:noise'
      - text: 'vote was not granted'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505717307424167 src/recv_request_vote_result.c:139 vote was not granted'
            means: 'symptom Symptom:noise'
      - text: 'votes quorum reached -> pre-vote'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505717780421540 src/recv_request_vote_result.c:120 votes quorum reached -> pre-vote successful'
            means: 'symptom Symptom:noise'
      - text: 'raft_assign to id:'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505653851650091 src/client.c:227 raft_assign to id:3048626922354230573 the role:1'
            means: 'symptom Symptom:noise'
      - text: 'connect attempt completed -> '
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505653857967982 src/uv_send.c:279 connect attempt completed -> status unknown error'
            means: 'symptom Symptom:noise'
      - text: 'queue full -> evict oldest message'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505669054117628 src/uv_send.c:317 queue full -> evict oldest message'
            means: 'symptom Symptom:noise'
      - text: 'no connection available -> enqueue'
        sign: noise
        samples:
          - line: 'LIBRAFT   1798505653851706256 src/uv_send.c:213 no connection available -> enqueue message'
            means: 'symptom Symptom:noise'
