# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # Ra has states beside the roles of Raft.
  state: &state
    - {if: {state: leader}, role: Leader}
    - {if: {state: candidate}, role: Candidate}
    - {if: {state: pre_vote}, role: PreCandidate}
    - {if: {state: follower}, role: Follower}
    - {if: {state: await_condition}, sign: noise, what: await_condition}
    - {if: {state: receive_snapshot}, sign: noise, what: receive_snapshot}
    - {if: {state: recover}, sign: noise, what: recover}
    - {if: {state: recovered}, sign: noise, what: recovered}
    - {if: {state: post_init}, sign: noise, what: post_init}
    - {if: {state: terminating_leader}, sign: noise, what: terminating_leader}
    - {if: {state: terminating_follower}, sign: noise, what: terminating_follower}
    - {if: {state: delete_and_terminate}, sign: noise, what: delete_and_terminate}
    - {skip: true}

dialects:
  # RabbitMQ's Raft library, ra, and what RabbitMQ prints around it. A line of Raft begins with its server, mostly the queue; other
  # servers are {name,node}, of which the node says who it is.
  - name: RabbitMQ
    doc: >-
      RabbitMQ's quorum queues, streams and metadata on ra: elections, votes, followers that lack entries, snapshots; nodes that
      went down or came back, partitions, alarms of disk and memory. Many groups: each queue is one.
    family: RabbitMQ
    applies:
      - {envelope: Erlang logger}
      - {message: 'Quorum queue {}'}
    hook: readRaServers
    rules:
      # ra.
      - text: '{server}: {from:word} -> {state:word} in term: {term:int} machine version: {}, last applied {applied:int}'
        sign: role
        cases: *state
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [notice] <0.812.0> queue 'q1' in vhost '/': candidate -> leader in term: 5 machine version: 7, last applied 120"
            means: 'symptom Role:Leader Term:5 Applied:120 Symptom:role'
            group: q1
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.812.0> queue 'q1' in vhost 'v': follower -> pre_vote in term: 5 machine version: 7, last applied 120"
            means: 'symptom Role:PreCandidate Term:5 Applied:120 Symptom:role'
            group: v/q1
      - text: '{server}: {from:word} -> {state:word} in term: {term:int}'
        sign: role
        cases: *state
        samples:
          - line: "2026-03-02 08:00:05.000000+00:00 [info] <0.300.0> queue 'q' in vhost '/': candidate -> leader in term: 1 machine version: 2"
            means: 'symptom Role:Leader Term:1 Symptom:role'
            group: q
      - text: '{server}: pre_vote election called for in term {term:int}'
        sign: campaign
        set: {type: MsgPreVote}
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [debug] <0.812.0> queue 'q1' in vhost '/': pre_vote election called for in term 5"
            means: 'symptom Type:MsgPreVote Term:5 Symptom:campaign'
            group: q1
      - text: '{server}: election called for in term {term:int}'
        sign: campaign
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [debug] <0.812.0> queue 'q1' in vhost '/': election called for in term 6"
            means: 'symptom Term:6 Symptom:campaign'
            group: q1
      - text: '{server}: election triggered by {}'
        sign: noise
        unverified: true
      - text: '{server}: vote granted for term {term:int} votes {count:int}'
        sign: vote_got
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': vote granted for term 5 votes 2"
            means: 'symptom Term:5 Count:2 Symptom:vote_got'
            group: q1
      - text: '{server}: pre_vote granted {} for term {term:int} votes {count:int}'
        sign: vote_got
        set: {type: MsgPreVote}
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': pre_vote granted #Ref<0.1> for term 5 votes 2"
            means: 'symptom Type:MsgPreVote Term:5 Count:2 Symptom:vote_got'
            group: q1
      - text: '{server}: granting vote for {other} with last {} for term {term:int}'
        sign: vote_granted
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.812.0> queue 'q1' in vhost '/': granting vote for {'%2F_q1',rabbit@host2} with last {index, term} {120,5} for term 6 previous term was 5"
            means: 'symptom Term:6 Symptom:vote_granted Peer:rabbit@host2'
            group: q1
      - text: '{server}: granting pre-vote for {other} '
        sign: vote_granted
        set: {type: MsgPreVote}
        unverified: true
      - text: '{server}: declining vote for {other} for term {term:int}, candidate last log {} was: {} last log entry {} is: {}'
        sign: vote_refused
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.812.0> queue 'q1' in vhost '/': declining vote for {'%2F_q1',rabbit@host2} for term 6, candidate last log {index, term} was: {80,5}  last log entry {index, term} is: {120,5}"
            means: 'symptom Term:6 Symptom:vote_refused Peer:rabbit@host2'
            group: q1
      - text: '{server}: declining vote for {other} for term {term:int}'
        sign: vote_refused
        unverified: true
      - text: '{server}: declining vote to {other} for term {term:int}, current term {}'
        sign: vote_refused
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': declining vote to {'%2F_q1',rabbit@host2} for term 6, current term 7"
            means: 'symptom Term:6 Symptom:vote_refused Peer:rabbit@host2'
            group: q1
      - text: '{server}: declining pre-vote for {other} for term {term:int}'
        sign: vote_refused
        set: {type: MsgPreVote}
        unverified: true
      - text: '{server}: detected a new leader {other} in term {term:int}'
        sign: leader
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.812.0> queue 'q1' in vhost '/': detected a new leader {'%2F_q1','rabbit@host-3'} in term 6"
            means: 'symptom Term:6 Symptom:leader Peer:rabbit@host-3'
            group: q1
      - text: '{server}: Leader monitor down with {text}, setting election timeout'
        sign: leader_lost
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.812.0> queue 'q1' in vhost '/': Leader monitor down with noconnection, setting election timeout"
            means: 'symptom Text:"noconnection" Symptom:leader_lost'
            group: q1
      - text: '{server}: Leader node {peer:word} may be down, setting pre-vote timeout'
        sign: leader_lost
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [debug] <0.812.0> queue 'q1' in vhost '/': Leader node rabbit@host2 may be down, setting pre-vote timeout"
            means: 'symptom Symptom:leader_lost Peer:rabbit@host2'
            group: q1
      - text: '{server}: Leader node {peer:word} is back up, cancelling pre-vote timeout'
        sign: link_up
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': Leader node rabbit@host2 is back up, cancelling pre-vote timeout"
            means: 'symptom Symptom:link_up Peer:rabbit@host2'
            group: q1
      - text: '{server}: follower did not have entry at {index:int} in {logterm:int}. Requesting {other} from {}'
        sign: append_refused
        way: out
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [info] <0.812.0> queue 'q1' in vhost '/': follower did not have entry at 121 in 5. Requesting {'%2F_q1',rabbit@host2} from 119"
            means: 'symptom LogTerm:5 Index:121 Symptom:append_refused out Peer:rabbit@host2'
            group: q1
      - text: '{server}: term mismatch - follower had entry at {index:int} with term {} but not with term {logterm:int}. Asking leader {other} to resend from {}'
        sign: append_refused
        way: out
        samples:
          - line: "2026-12-26 01:41:45.054441+00:00 [info] <0.666.0> queue 'orders' in vhost '/': term mismatch - follower had entry at 376 with term 1 but not with term 2. Asking leader {'%2F_orders',rabbit@mq2} to resend from 372"
            means: 'symptom LogTerm:2 Index:376 Symptom:append_refused out Peer:rabbit@mq2'
            group: orders
      - text: '{server}: follower got append_entries_rpc from {other} in {} but current term is: {term:int}'
        sign: lower_term
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': follower got append_entries_rpc from {'%2F_q1',rabbit@host2} in 4 but current term is: 5"
            means: 'symptom Term:5 Symptom:lower_term Peer:rabbit@host2'
            group: q1
      - text: '{server}: setting last index to {}next_index {} for {other}'
        sign: noise
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': setting last index to 10,  next_index 11 for {'%2F_q1',rabbit@host2}"
            means: 'symptom Symptom:noise Peer:rabbit@host2'
            group: q1
      - text: '{server}: leader received last_index {last:int} from {other} with term {} - expected term {}. Setting next_index to {}'
        sign: append_refused
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': leader received last_index 10 from {'%2F_q1',rabbit@host2} with term 4 - expected term 5. Setting next_index to 9"
            means: 'symptom Last:10 Symptom:append_refused Peer:rabbit@host2'
            group: q1
      - text: '{server}: leader saw peer with last_index [{last:int} in {}] lower than recorded match index [{index:int}]'
        sign: append_refused
        what: peer lost entries
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [warning] <0.812.0> queue 'q1' in vhost '/': leader saw peer with last_index [80 in 5] lower than recorded match index [120]. Resetting peer's match index to their last index."
            means: 'symptom Index:120 Last:80 Symptom:append_refused What:peer lost entries'
            group: q1
      - text: '{server}: leader saw {what:word} from {other} for term {term:int} abdicates term: {}!'
        sign: higher_term
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [notice] <0.812.0> queue 'q1' in vhost '/': leader saw append_entries_reply from {'%2F_q1',rabbit@host2} for term 7 abdicates term: 6!"
            means: 'symptom Term:7 Symptom:higher_term Peer:rabbit@host2 What:append_entries_reply'
            group: q1
      - text: '{server}: leader saw {what:word} for term {term:int} abdicates term: {}!'
        sign: higher_term
        unverified: true
      - text: '{server}: candidate {} with higher term received {} -> {term:int}'
        sign: higher_term
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': candidate request_vote_result with higher term received 6 -> 7"
            means: 'symptom Term:7 Symptom:higher_term'
            group: q1
      - text: '{server}: {} with higher term received {} -> {term:int}'
        sign: higher_term
        unverified: true
      - text: '{server}: saw {what:word} from unknown peer {other}'
        sign: peer_refused
        trouble: peer_removed
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': saw append_entries_reply from unknown peer {'%2F_q1',rabbit@host2}"
            means: 'symptom Symptom:peer_refused peer_removed Peer:rabbit@host2 What:append_entries_reply'
            group: q1
      - text: '{server}: leader saw {what:word} for unknown peer {other}'
        sign: peer_refused
        trouble: peer_removed
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': leader saw request_vote_rpc for unknown peer {'%2F_q1',rabbit@host2}"
            means: 'symptom Symptom:peer_refused peer_removed Peer:rabbit@host2 What:request_vote_rpc'
            group: q1
      - text: '{count:int} commands NOT appended to Raft log. Reason: {text}'
        sign: request_failed
        unverified: true
      - text: '{server} {count:int} commands NOT appended to Raft log. Reason: {text}'
        sign: request_failed
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [warning] <0.812.0> queue 'q1' in vhost '/' 3 commands NOT appended to Raft log. Reason: wal_down"
            means: 'symptom Count:3 Text:"wal_down" Symptom:request_failed'
            group: q1
      - text: '{server}: leader cast - leader not known. Command is dropped.'
        sign: no_leader
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': leader cast - leader not known. Command is dropped."
            means: 'symptom Symptom:no_leader'
            group: q1
      - text: '{server}: leader call - leader not known. '
        sign: no_leader
        unverified: true
      - text: '{server}: sending snapshot to {other} as their next index {} is lower than snapshot index {index:int}'
        sign: snapshot_sent
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [debug] <0.812.0> queue 'q1' in vhost '/': sending snapshot to {'%2F_q1',rabbit@host2} as their next index 10 is lower than snapshot index 90"
            means: 'symptom Index:90 Symptom:snapshot_sent Peer:rabbit@host2'
            group: q1
      - text: '{server}: begin_accept snapshot at index {index:int} in term {logterm:int}'
        sign: snapshot_arrived
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': begin_accept snapshot at index 90 in term 5, phase init"
            means: 'symptom LogTerm:5 Index:90 Symptom:snapshot_arrived'
            group: q1
      - text: '{server}: receiving snapshot chunk: {}'
        sign: noise
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': receiving snapshot chunk: 1 / 2, index 90, term 5"
            means: 'symptom Symptom:noise'
            group: q1
      - text: '{server}: {} receive snapshot timed out'
        sign: link_down
        trouble: timed_out
        way: in
        what: snapshot
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': follower receive snapshot timed out."
            means: 'symptom Symptom:link_down timed_out in What:snapshot'
            group: q1
      - text: '{server}: ra_log: wal requested resend from {index:int}'
        sign: noise
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> queue 'q1' in vhost '/': ra_log: wal requested resend from 120"
            means: 'symptom Index:120 Symptom:noise'
            group: q1
      - text: '{server}: recovery of state machine version {}'
        sign: started
        unverified: true
      - text: '{server}: recovering state machine version {}'
        sign: started
        unverified: true
      - text: '{server}: ra_log:init recovered last_index_term '
        sign: recovered
        unverified: true
      - text: 'Quorum queue recovery: configured member of {server} was not found on this node. Starting member as a new one'
        sign: entries_lost
        raises: rabbitmq/member-data-missing
        what: member
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [warning] <0.812.0> Quorum queue recovery: configured member of queue 'q1' in vhost '/' was not found on this node. Starting member as a new one. Context: name_not_registered"
            means: 'symptom Symptom:entries_lost What:member Condition:rabbitmq/member-data-missing'
            group: q1
          - line: "[warning] Quorum queue recovery: configured member of queue 'q1' in vhost '/' was not found on this node. Starting member as a new one. Context: undefined"
            means: 'symptom Symptom:entries_lost What:member Condition:rabbitmq/member-data-missing'
            group: q1
      - text: 'Quorum queue recovery: configured member of {server}'  # where the line was wrapped
        sign: entries_lost
        raises: rabbitmq/member-data-missing
        what: member
        unverified: true
      - text: 'WAL in {}: {text}'
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> WAL in quorum_queues: recovered 3 entries'
            means: 'symptom Text:"recovered 3 entries" Symptom:noise'
      - text: 'WAL: {text}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:02.802704+00:00 [notice] <0.240.0> WAL: ra_log_wal init, mem-tables table name: ra_log_open_mem_tables'
            means: 'symptom Text:"ra_log_wal init, mem-tables table name: ra_log_open_mem_tables" Symptom:noise'
      - text: 'segment_writer in {}: {}'
        sign: noise
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [info] <0.123.0> segment_writer in 'ra_log_segment_writer': completed flush of 12 writers from wal file 0001.wal in 12ms"
            means: 'symptom Symptom:noise'

      # RabbitMQ around it.
      - text: 'Logging: configured log handlers are now ACTIVE'  # its first words
        sign: started
        what: logging
        samples:
          - line: '2026-12-26 01:27:02.572405+00:00 [notice] <0.207.0> Logging: configured log handlers are now ACTIVE'
            means: 'symptom Symptom:started What:logging'
      - text: 'Starting RabbitMQ {}'
        sign: started
        samples:
          - line: '2026-12-26 01:27:03.555710+00:00 [info] <0.207.0>  Starting RabbitMQ 4.2.5 on Erlang 27.3.4 [jit]'
            means: 'symptom Symptom:started'
      - text: 'node           : {self:word}'
        sign: self
        samples:
          - line: '2024-05-06 10:11:13.123456+00:00 [info] <0.9.0>  node           : rabbit@host1'
            means: 'symptom Symptom:self Self:rabbit@host1'
      - text: Server startup complete
        sign: serving
        samples:
          - line: '2024-05-06 10:11:13.123456+00:00 [info] <0.9.0> Server startup complete; 4 plugins started.'
            means: 'symptom Symptom:serving'
      - text: RabbitMQ is asked to stop
        sign: stopping
        unverified: true
      - text: Successfully stopped RabbitMQ
        sign: stopping
        unverified: true
      - text: SIGTERM received - shutting down
        sign: stopping
        samples:
          - line: '2026-12-26 01:20:06.878871+00:00 [notice] <0.64.0> SIGTERM received - shutting down'
            means: 'symptom Symptom:stopping'
      - text: 'rabbit on node {other} up'
        sign: link_up
        what: distribution
        samples:
          - line: '2026-12-26 01:27:08.149552+00:00 [info] <0.443.0> rabbit on node rabbit@mq2 up'
            means: 'symptom Symptom:link_up Peer:rabbit@mq2 What:distribution'
      - text: 'rabbit on node {other} down'
        sign: contact_lost
        what: distribution
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [info] <0.9.0> rabbit on node 'rabbit@host-2' down"
            means: 'symptom Symptom:contact_lost Peer:rabbit@host-2 What:distribution'
      - text: 'node {other} up'
        sign: link_up
        what: distribution
        applies: {other: '{}@{}'}
        samples:
          - line: '2024-05-06 10:11:13.123456+00:00 [info] <0.9.0> node rabbit@host2 up'
            means: 'symptom Symptom:link_up Peer:rabbit@host2 What:distribution'
      - text: 'node {other} down: {err}'
        sign: contact_lost
        what: distribution
        applies: {other: '{}@{}'}
        samples:
          - line: "2024-05-06 10:11:13.123456+00:00 [info] <0.9.0> node 'rabbit@host2' down: net_tick_timeout"
            means: 'symptom Text:"net_tick_timeout" Symptom:contact_lost timed_out Peer:rabbit@host2 What:distribution'
          - line: '2024-05-06 10:11:13.123456+00:00 [info] <0.9.0> node rabbit@host2 down: connection_closed'
            means: 'symptom Text:"connection_closed" Symptom:contact_lost closed Peer:rabbit@host2 What:distribution'
      - text: 'Partial partition detected:'
        sign: link_down
        what: distribution
        unverified: true
      - text: 'Mnesia({self}): ** ERROR ** mnesia_event got {text}'
        sign: link_down
        what: distribution
        hook: readMnesiaPartition
        unverified: true
      - text: Cluster minority/secondary status detected - awaiting recovery
        sign: quorum_lost
        what: distribution
        unverified: true
      - text: 'Channel is stopping with {count:int} pending publisher confirms'
        sign: request_slow
        what: publish
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [warning] <0.812.0> Channel is stopping with 3 pending publisher confirms'
            means: 'symptom Count:3 Symptom:request_slow What:publish'
      - text: 'Error on AMQP connection {}: {}'
        sign: noise
        unverified: true
      - text: '** Node {other} not responding **'
        sign: contact_lost
        trouble: timed_out
        what: distribution
        samples:
          - line: '2026-12-26 01:28:30.023192+00:00 [error] <0.367.0> ** Node rabbit@mq2 not responding **'
            means: 'symptom Symptom:contact_lost timed_out Peer:rabbit@mq2 What:distribution'
      - text: 'global: Node {other} disconnected'
        sign: contact_lost
        what: distribution
        unverified: true
      - text: 'Free disk space is insufficient. {text}'
        sign: quota_exceeded
        raises: rabbitmq/disk-alarm
        trouble: disk_full
        unverified: true
      - text: 'disk resource limit alarm set on node {other}.'
        sign: quota_exceeded
        raises: rabbitmq/disk-alarm
        trouble: disk_full
        samples:
          - line: '2024-05-06 10:11:13.123456+00:00 [warning] <0.9.0> disk resource limit alarm set on node rabbit@host1.'
            means: 'symptom Symptom:quota_exceeded disk_full Peer:rabbit@host1 Condition:rabbitmq/disk-alarm'
      - text: Free disk space is sufficient
        sign: quota_cleared
        unverified: true
      - text: 'disk resource limit alarm cleared on node {other}'
        sign: quota_cleared
        unverified: true
      - text: 'memory resource limit alarm set on node {other}.'
        sign: overload
        what: memory
        unverified: true
      - text: 'memory resource limit alarm cleared on node {other}'
        sign: noise
        unverified: true
      # A boot that waits or fails.
      - text: 'Error while waiting for Mnesia tables: {{timeout_waiting_for_tables'
        sign: join_failed
        what: tables
        raises: rabbitmq/waits-for-peers
        quote: true
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit@mq2,rabbit@mq1],[rabbit_durable_queue]}'
            means: 'symptom Text:"Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit@mq2,rabbit@mq1],[rabbit_durable_queue]}" Symptom:join_failed What:tables Condition:rabbitmq/waits-for-peers'
      - text: 'Timeout contacting cluster nodes'
        sign: died
        what: start
        raises: rabbitmq/waits-for-peers
        quote: true
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> Timeout contacting cluster nodes: [rabbit@mq2].'
            means: 'symptom Text:"Timeout contacting cluster nodes: [rabbit@mq2]." Symptom:died What:start Condition:rabbitmq/waits-for-peers'
      - text: 'Error during startup: {err}'
        sign: died
        what: start
        cases:
          - {if: {err: '{}inconsistent_cluster{}'}, what: members}
          - {if: {err: '{}timeout_waiting_for_leader{}'}, clear: trouble, raises: long-without-leader}
          - {if: {trouble: corrupted}, what: storage}
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> Error during startup: {error,incompatible_feature_flags}'
            means: 'symptom Text:"{error,incompatible_feature_flags}" Symptom:died version_mismatch What:start'
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> Error during startup: {error,timeout_waiting_for_leader}'
            means: 'symptom Text:"{error,timeout_waiting_for_leader}" Symptom:died What:start Condition:long-without-leader'
      - text: "{}thinks it's clustered with node {}, but {} disagrees"
        sign: join_failed
        raises: rabbitmq/peer-disagrees
        quote: true
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> Khepri: node rabbit@mq1 thinks it's clustered with node rabbit@mq2, but rabbit@mq2 disagrees"
            means: "symptom Text:\"Khepri: node rabbit@mq1 thinks it's clustered with node rabbit@mq2, but rabbit@mq2 disagrees\" Symptom:join_failed Condition:rabbitmq/peer-disagrees"
      - text: 'ERROR: could not bind to distribution port {:int}, it is in use by another node'
        sign: died
        what: listener
        trouble: port_in_use
        quote: true
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> ERROR: could not bind to distribution port 25672, it is in use by another node: rabbit@mq1'
            means: 'symptom Text:"ERROR: could not bind to distribution port 25672, it is in use by another node: rabbit@mq1" Symptom:died port_in_use What:listener'
      - text: 'ERROR: node with name {} is already running on host'
        sign: died
        what: start
        quote: true
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> ERROR: node with name "rabbit" is already running on host "mq1"'
            means: 'symptom Text:"ERROR: node with name \"rabbit\" is already running on host \"mq1\"" Symptom:died What:start'
      - text: 'ERROR: epmd error for host {:word} {err}'
        sign: died
        what: start
        samples:
          - line: '2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> ERROR: epmd error for host mq1: nxdomain (non-existing domain)'
            means: 'symptom Text:"nxdomain (non-existing domain)" Symptom:died name_unknown What:start'
      # The command-line tools connect as nodes, too.
      - text: '** Connection attempt from node {other} rejected. Invalid challenge reply'
        sign: peer_refused
        what: distribution
        cases:
          - {if: {other: ['{}rabbitmqcli{}', '{}rabbit_ctl{}']}, sign: noise}
          - {raises: rabbitmq/other-cookie}
        samples:
          - line: "2024-05-06 10:11:12.123456+00:00 [error] <0.812.0> ** Connection attempt from node 'rabbit@mq2' rejected. Invalid challenge reply. **"
            means: 'symptom Symptom:peer_refused Peer:rabbit@mq2 What:distribution Condition:rabbitmq/other-cookie'
      - text: 'Feature flag {}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:04.266544+00:00 [info] <0.318.0> Feature flag `khepri_db`: registering projections'
            means: 'symptom Symptom:noise'
      - text: 'Feature flags:{}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:06.641214+00:00 [notice] <0.262.0> Feature flags: `khepri_db` enabled'
            means: 'symptom Symptom:noise'
      - text: Successfully synced tables from a peer
        sign: noise
        samples:
          - line: '2026-12-26 01:27:06.602098+00:00 [info] <0.318.0> Successfully synced tables from a peer'
            means: 'symptom Symptom:noise'
      - text: 'ra: {}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:02.588737+00:00 [info] <0.207.0> ra: starting system coordination'
            means: 'symptom Symptom:noise'
      - text: 'ra system {}'
        sign: noise
        samples:
          - line: "2026-12-26 01:27:02.718517+00:00 [info] <0.220.0> ra system 'coordination' running pre init for 0 registered servers"
            means: 'symptom Symptom:noise'
      - text: 'starting Ra system: {}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:02.796819+00:00 [info] <0.207.0> starting Ra system: quorum_queues in directory: /var/lib/raft/mq1/rabbit@mq1/quorum/rabbit@mq1'
            means: 'symptom Symptom:noise'
      - text: 'Running boot step {}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:04.044631+00:00 [info] <0.207.0> Running boot step pre_boot defined by app rabbit'
            means: 'symptom Symptom:noise'
      - text: 'Recovering {} queues of type '
        sign: noise
        samples:
          - line: '2026-12-26 01:27:08.124401+00:00 [info] <0.469.0> Recovering 0 queues of type rabbit_quorum_queue took 0ms'
            means: 'symptom Symptom:noise'
      - text: 'Configured peer discovery backend: '
        sign: noise
        unverified: true
      - text: 'Will try to {:name} with peer discovery backend '
        sign: noise
        unverified: true
      - text: 'All discovered existing cluster peers:'
        sign: noise
        unverified: true
      - text: Discovered no peer nodes to cluster with
        sign: noise
        unverified: true
      - text: 'Waiting for Mnesia tables for {}'
        sign: noise
        samples:
          - line: '2026-12-26 01:27:06.601950+00:00 [info] <0.318.0> Waiting for Mnesia tables for 30000 ms, 9 retries left'
            means: 'symptom Symptom:noise'
      - text: 'Error while waiting for Mnesia tables: {}'
        sign: noise
        unverified: true

harmless:
  - text: follower did not have entry at
    when: passing
    why: a member catches up
    unless: it never ends
