# yaml-language-server: $schema=../../docs/lines.schema.json
dialects:
  # RedisRaft. Its trace prints every message on both sides.
  - name: RedisRaft
    doc: >-
      RedisRaft and its Raft library: state changes at notice, every message (1 --> 2, sent appendentries_req) with raft.trace.
    family: Raft
    applies: {logger: '<{}'}
    rules:
      - text: '{self:int} --> {peer:int}, sent {what:word} {text}'
        sign: noise
        hook: readRedisSent
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> 1 --> 2, sent appendentries_req lead:1, id:901, t:3, pli:41, plt:3, lc:41 ent:1'
            means: 'sent 1->2 MsgApp Term:3 Log:3/41 Commit:41 Entries:1'
          - line: '12346:M 06 May 2024 10:11:12.124 . <raft> <raftlib> 2 --> 1, sent appendentries_resp id:901, t:3, s:1, ci:42'
            means: 'sent 2->1 MsgAppResp Term:3 Log:?/42'
          - line: '12345:M 06 May 2024 10:11:12.125 . <raft> <raftlib> 1 --> 2, sent requestvote_req pv:1, t:3, ci:1, lli:42, llt:3'
            means: 'sent 1->2 MsgPreVote Term:3 Log:3/42'
      - text: '{self:int} <-- {peer:int}, recv {what:word} {text}'
        sign: noise
        hook: readRedisReceived
        samples:
          - line: '12346:M 06 May 2024 10:11:12.122 . <raft> <raftlib> 2 <-- 1, recv appendentries_req lead:1, id:901, t:3, pli:41, plt:3, lc:41 ent:1'
            means: 'received 1->2 MsgApp Term:3 Log:3/41 Commit:41 Entries:1'
          - line: '12345:M 06 May 2024 10:11:12.125 . <raft> <raftlib> 1 <-- 2, recv appendentries_resp id:901, t:3, s:1, ci:42'
            means: 'received 2->1 MsgAppResp Term:3 Log:?/42'
          - line: '12345:M 06 May 2024 10:11:12.125 . <raft> <raftlib> 1 <-- 2, recv requestvote_resp pv:0, rt:3, t:4, vg:0'
            means: 'received 2->1 MsgVoteResp Term:4 Rejected'
      - text: '{self:int} --> {peer:int}, sent timeout_now'
        sign: transfer
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> 7 --> 7, sent timeout_now'
            means: 'symptom Symptom:transfer Self:7 Peer:7'
      - text: 'recv entry t:{term:int}, id:{}, type:{}, len:{}. assigned idx:{index:int}'
        sign: noise
        hook: convertToProposed
        samples:
          - line: '12345:M 06 May 2024 10:11:12.120 . <raft> <raftlib> recv entry t:3, id:77, type:0, len:42. assigned idx:42'
            means: 'proposed Term:3 Index:42'
      - text: 'applying log: {index:int}, id: {}'
        sign: noise
        hook: convertToApplied
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> applying log: 7, id: 7 size: 7'
            means: 'applied Index:7'
      - text: 'become leader, term:{term:int}'
        sign: role
        role: Leader
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> become leader, term:7'
            means: 'symptom Role:Leader Term:7 Symptom:role'
      - text: 'become candidate, term:{term:int}'
        sign: role
        role: Candidate
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> become candidate, term:7'
            means: 'symptom Role:Candidate Term:7 Symptom:role'
      - text: 'become pre-candidate, term:{term:int}'
        sign: role
        role: PreCandidate
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> become pre-candidate, term:7'
            means: 'symptom Role:PreCandidate Term:7 Symptom:role'
      - text: 'become follower, term:{term:int}'
        sign: role
        role: Follower
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> become follower, term:7'
            means: 'symptom Role:Follower Term:7 Symptom:role'
      - text: 'election starting, timeout_elapsed:{}, term:{term:int}'
        sign: campaign
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> election starting, timeout_elapsed:7, term:7'
            means: 'symptom Term:7 Symptom:campaign'
      - text: quorum does not exist, stepping down
        sign: quorum_lost
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> quorum does not exist, stepping down'
            means: 'symptom Symptom:quorum_lost'
      - text: 'AE term:{term:int} is less than current term:'
        sign: lower_term
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> AE term:7 is less than current term:7'
            means: 'symptom Term:7 Symptom:lower_term'
      - text: 'AE no log at prev_log_idx:{index:int}'
        sign: append_refused
        way: out
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> AE no log at prev_log_idx:7'
            means: 'symptom Index:7 Symptom:append_refused out'
      - text: "AE prev_log_term:{logterm:int} doesn't match entry term:"
        sign: append_refused
        way: out
        samples:
          - line: "12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> AE prev_log_term:7 doesn't match entry term:7"
            means: 'symptom LogTerm:7 Symptom:append_refused out'
      - text: 'State change: Node is now a leader, term {term:int}'
        sign: role
        role: Leader
        samples:
          - line: '12345:M 06 May 2024 10:11:12.125 * <raft> State change: Node is now a leader, term 4'
            means: 'symptom Role:Leader Term:4 Symptom:role'
      - text: 'State change: Node is now a follower, term {term:int}'
        sign: role
        role: Follower
        unverified: true
      - text: 'State change: Node is now a candidate, term {term:int}'
        sign: role
        role: Candidate
        unverified: true
      - text: 'State change: Election starting, node is now a pre-candidate'
        sign: role
        role: PreCandidate
        samples:
          - line: '12345:M 06 May 2024 10:11:12.121 . <raft> <raftlib> State change: Election starting, node is now a pre-candidate'
            means: 'symptom Role:PreCandidate Symptom:role'
      - text: 'Cluster Membership: {text}'
        sign: membership
        unverified: true
      - text: 'Raft state after loading log: log_count={}, first_idx={}, current_idx={last:int}, last_applied_idx={applied:int}'
        sign: started
        samples:
          - line: '12345:M 06 May 2024 10:11:12.125 * <raft> Raft state after loading log: log_count=42, first_idx=1, current_idx=42, last_applied_idx=40'
            means: 'symptom Last:42 Applied:40 Symptom:started'
