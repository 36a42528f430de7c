# yaml-language-server: $schema=../../docs/lines.schema.json
dialects:
  # The functions of CCF's Raft trace. A view is a term.
  - name: CCF
    doc: >-
      the Raft trace of Microsoft's CCF (CCF_RAFT_TRACING): roles, votes and rejections, with the node's state in each line. Views
      are terms.
    family: Raft
    keys: {term: term, last: last, commit: commit}
    rules:
      - text: raft_trace bootstrap
        sign: started
        unverified: true
      - text: raft_trace become_leader
        sign: role
        role: Leader
        samples:
          - line: '{"h_ts":"2024-05-06T10:11:12.000001Z","thread_id":"100","level":"debug","tag":"raft_trace","file":"raft.h","number":"900","msg":"{\"function\":\"become_leader\",\"state\":{\"node_id\":\"0\",\"current_view\":2,\"last_idx\":5,\"commit_idx\":4,\"leadership_state\":\"Leader\"}}"}'
            means: 'symptom Role:Leader Term:2 Last:5 Commit:4 Symptom:role Self:0'
      - text: raft_trace become_follower
        sign: role
        role: Follower
        unverified: true
      - text: raft_trace become_candidate
        sign: role
        role: Candidate
        unverified: true
      - text: raft_trace become_pre_vote_candidate
        sign: role
        role: PreCandidate
        unverified: true
      - text: raft_trace send_request_vote
        sign: vote_asked
        keys: {to: peer}
        unverified: true
      - text: raft_trace recv_request_vote_response
        sign: vote_got
        keys: {from: peer}
        cases: [{if: {granted: 'false'}, sign: vote_denied}]
        unverified: true
      - text: raft_trace recv_append_entries_response
        sign: noise
        way: in
        keys: {from: peer}
        cases: [{if: {success: FAIL}, sign: append_refused}]
        unverified: true
      - text: raft_trace step_down_and_nominate_successor
        sign: transfer
        unverified: true
      - text: raft_trace recv_propose_request_vote
        sign: transfer
        keys: {from: peer}
        unverified: true
      - text: raft_trace drop_pending_to
        sign: send_dropped
        keys: {to: peer}
        unverified: true
      - text: 'raft_trace '
        sign: noise
        samples:
          - line: '{"h_ts":"17","thread_id":"100","level":"debug","tag":"raft_trace","file":"raft.h","number":"900","msg":{"function":"send_append_entries","state":{"node_id":"0","current_view":2,"last_idx":5,"commit_idx":4,"leadership_state":"Leader","membership_state":"Active","committable_indices":[5]},"packet":{"msg":"raft_append_entries","idx":5,"prev_idx":4,"term":2,"prev_term":2,"leader_commit_idx":4,"term_of_idx":2},"to_node_id":"1","match_idx":4,"sent_idx":4}}'
            means: 'symptom Term:2 Last:5 Commit:4 Symptom:noise Self:0'
