# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # The leader is an id, a member as Java prints it, or null.
  last-leader: &last-leader
    - {if: {leader: ['null', '{}{{id=null,{}']}}
    - {if: {leader: ['{}{{id={peer:word},{}', '{peer:word}']}}

dialects:
  # Atomix's Raft, which Zeebe (Camunda 8) and ONOS use. The prefix RaftServer{name} identifies a partition and its server; newer
  # versions log it in a separate field.
  - name: Atomix
    doc: >-
      Atomix's Raft in Zeebe (Camunda 8) and ONOS: roles, missed heartbeats, failed requests, quorum loss. A partition is a group.
    family: Raft
    messages: true
    finish: isOfAtomix
    rules:
      # With the server as a prefix.
      - text: 'RaftServer{{{group:name}}{} - Transitioning to {role:word}'
        sign: role
        samples:
          - line: '2025-02-11 08:14:02.551 INFO  io.atomix.raft.impl.RaftContext - RaftServer{raft-partition-partition-3} - Transitioning to CANDIDATE'
            means: 'symptom Role:Candidate Symptom:role'
            group: raft-partition-partition-3
      - text: 'RaftServer{{{group:name}}{} - No heartbeat from {leader} since {dur:word}'
        sign: leader_lost
        cases: *last-leader
        samples:
          - line: '2025-02-11 08:14:02.551 INFO  io.atomix.raft.roles.FollowerRole - RaftServer{raft-partition-partition-3}{role=FOLLOWER} - No heartbeat from 2 since 2518ms'
            means: 'symptom Duration:2.518s Symptom:leader_lost Peer:2'
            group: raft-partition-partition-3
      - text: 'RaftServer{{{group:name}}{} - No heartbeat from {leader} in the last {dur:word}'
        sign: leader_lost
        cases: *last-leader
        samples:
          - line: '2025-02-11 08:14:02.551 INFO  io.atomix.raft.roles.FollowerRole - RaftServer{part-3}{role=FOLLOWER} - No heartbeat from DefaultRaftMember{id=4, type=ACTIVE} in the last PT3.2S'
            means: 'symptom Duration:3.2s Symptom:leader_lost Peer:4'
            group: part-3
      - text: 'RaftServer{{{group:name}}{} - Heartbeat timed out in {dur:word}'
        sign: leader_lost
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Known leader {peer:word} was removed from cluster, sending poll requests'
        sign: leader_lost
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Sending poll requests to all active members: {text}'
        sign: campaign
        set: {type: MsgPreVote}
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Poll request to {peer:word} failed with {}: {err}'
        sign: link_down
        way: out
        what: vote
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Poll request to {peer:word} failed: {err}'
        sign: link_down
        way: out
        what: vote
        samples:
          - line: '2025-02-11 08:14:02.551 WARN  io.atomix.raft.roles.FollowerRole - RaftServer{raft-partition-partition-2}{role=FOLLOWER} - Poll request to 0 failed: java.util.concurrent.TimeoutException'
            means: 'symptom Text:"java.util.concurrent.TimeoutException" Symptom:link_down timed_out out Peer:0 What:vote'
            group: raft-partition-partition-2
      - text: 'RaftServer{{{group:name}}{} - Vote request to {peer:word} failed with {}: {err}'
        sign: link_down
        way: out
        what: vote
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Requesting votes for term {term:int}'
        sign: campaign
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Requesting vote from {} for term {term:int}'
        sign: noise
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Election timed out'
        sign: no_leader
        what: election
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Second round of election timed out'
        sign: no_leader
        what: election
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Found leader {peer:word}'
        sign: leader
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Received TimeoutNow from leader {peer:word} in term {term:int}'
        sign: transfer
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - {what:name} to {peer:word} failed: {err}'
        sign: link_down
        way: out
        applies: {what: '{}Request'}
        samples:
          - line: '2025-02-11 08:14:02.551 WARN  io.atomix.raft.roles.LeaderAppender - RaftServer{raft-partition-partition-3} - AppendRequest to 0 failed: java.net.ConnectException: Connection refused'
            means: 'symptom Text:"java.net.ConnectException: Connection refused" Symptom:link_down refused out Peer:0 What:AppendRequest'
            group: raft-partition-partition-3
      - text: 'RaftServer{{{group:name}}{} - {what:name}{{{}} to {peer:word} failed: {err}'
        sign: link_down
        way: out
        applies: {what: '{}Request'}
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Suspected network partition after {} failures from {} over a period of time {}, stepping down'
        sign: quorum_lost
        samples:
          - line: '2025-02-11 08:14:02.551 WARN  io.atomix.raft.roles.LeaderAppender - RaftServer{raft-partition-partition-2} - Suspected network partition after 3 failures from 0 over a period of time 5021 > 5000, stepping down'
            means: 'symptom Symptom:quorum_lost'
            group: raft-partition-partition-2
      - text: 'RaftServer{{{group:name}}{} - Suspected network partition'
        sign: quorum_lost
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Received AppendResponse{{{answer}} from {peer:word}'
        sign: link_up
        way: in
        read:
          - {answer: '{}term={term:int}{}'}
          - {answer: '{}lastLogIndex={last:int}{}'}
        cases: [{if: {answer: '{}succeeded=false{}'}, sign: append_refused, clear: way}]
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Sending {:name}{{{}} to {peer:word}'
        sign: noise
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Sending {:name}{{{}}'
        sign: noise
        unverified: true
      - text: 'RaftServer{{{group:name}}{} - Received {:name}{{{}}'
        sign: noise
        unverified: true

      # The same lines from versions that log the server in a separate field.
      - text: 'Transitioning to {role:word}'
        logger: atomix
        sign: role
        samples:
          - line: '2025-02-11 08:14:02.551 [Broker-1] [raft-server-1-2] INFO io.atomix.raft.impl.RaftContext - Transitioning to LEADER'
            means: 'symptom Role:Leader Symptom:role'
      - text: 'No heartbeat from {leader} since {dur:word}'
        logger: atomix
        sign: leader_lost
        cases: *last-leader
        samples:
          - line: '2025-02-11 08:14:02.551 [Broker-1] [raft-server-1-2] INFO io.atomix.raft.roles.FollowerRole - No heartbeat from 2 since 2518ms'
            means: 'symptom Duration:2.518s Symptom:leader_lost Peer:2'
      - text: 'No heartbeat from {leader} in the last {dur:word}'
        logger: atomix
        sign: leader_lost
        cases: *last-leader
        unverified: true
      - text: 'Heartbeat timed out in {dur:word}'
        logger: atomix
        sign: leader_lost
        unverified: true
      - text: 'Known leader {peer:word} was removed from cluster, sending poll requests'
        logger: atomix
        sign: leader_lost
        unverified: true
      - text: 'Sending poll requests to all active members: {text}'
        logger: atomix
        sign: campaign
        set: {type: MsgPreVote}
        unverified: true
      - text: 'Poll request to {peer:word} failed with {}: {err}'
        logger: atomix
        sign: link_down
        way: out
        what: vote
        unverified: true
      - text: 'Poll request to {peer:word} failed: {err}'
        logger: atomix
        sign: link_down
        way: out
        what: vote
        unverified: true
      - text: 'Vote request to {peer:word} failed with {}: {err}'
        logger: atomix
        sign: link_down
        way: out
        what: vote
        unverified: true
      - text: 'Requesting votes for term {term:int}'
        logger: atomix
        sign: campaign
        unverified: true
      - text: 'Requesting vote from {} for term {term:int}'
        logger: atomix
        sign: noise
        unverified: true
      - text: Election timed out
        logger: atomix
        sign: no_leader
        what: election
        unverified: true
      - text: Second round of election timed out
        logger: atomix
        sign: no_leader
        what: election
        unverified: true
      - text: 'Found leader {peer:word}'
        logger: atomix
        sign: leader
        unverified: true
      - text: 'Received TimeoutNow from leader {peer:word} in term {term:int}'
        logger: atomix
        sign: transfer
        unverified: true
      - text: '{what:name} to {peer:word} failed: {err}'
        logger: atomix
        sign: link_down
        way: out
        applies: {what: '{}Request'}
        unverified: true
      - text: '{what:name}{{{}} to {peer:word} failed: {err}'
        logger: atomix
        sign: link_down
        way: out
        applies: {what: '{}Request'}
        unverified: true
      - text: 'Suspected network partition after {} failures from {} over a period of time {}, stepping down'
        logger: atomix
        sign: quorum_lost
        unverified: true
      - text: Suspected network partition
        logger: atomix
        sign: quorum_lost
        unverified: true
      - text: 'Received AppendResponse{{{answer}} from {peer:word}'
        logger: atomix
        sign: link_up
        way: in
        read:
          - {answer: '{}term={term:int}{}'}
          - {answer: '{}lastLogIndex={last:int}{}'}
        cases: [{if: {answer: '{}succeeded=false{}'}, sign: append_refused, clear: way}]
        unverified: true
      - text: 'Sending {:name}{{{}} to {peer:word}'
        logger: atomix
        sign: noise
        unverified: true
      - text: 'Sending {:name}{{{}}'
        logger: atomix
        sign: noise
        unverified: true
      - text: 'Received {:name}{{{}}'
        logger: atomix
        sign: noise
        unverified: true
