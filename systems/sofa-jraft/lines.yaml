# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # The type of the error tells the state machine from storage.
  error-type: &error-type
    - {if: {message: '{}ERROR_TYPE_STATE_MACHINE{}'}, sign: apply_broken}
    - {if: {message: '{}Corrupted entry at index{}'}, sign: storage_broken, trouble: corrupted}  # its status is EIO all the same
    - {if: {message: '{}ERROR_TYPE_{}'}, sign: storage_broken}

dialects:
  # The words of SOFAJRaft: Node <group/address> in nearly every line.
  - name: SOFAJRaft
    doc: >-
      SOFAJRaft, with what Nacos and Seata print around it: starts, elections, leaders, quorums lost, refused appends, calls that
      fail, storage, members, snapshots. Node <group/address> names group and node.
    family: Raft
    finish: splitSofaNodes
    rules:
      # SOFAJRaft's lines about its log, its metadata and snapshots, and about a node that stops for good.
      - text: 'Node <{self:word}> got error: {err}'
        sign: storage_broken
        raises: error-state
        cases: *error-type
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-Closure-Executor-3] WARN  NodeImpl:2511 - Node <stock/10.7.0.4:7848> got error: Error [type=ERROR_TYPE_LOG, status=Status[EIO<1014>: LogStorage fail to append entries]].'
            means: 'symptom Text:"Error [type=ERROR_TYPE_LOG, status=Status[EIO<1014>: LogStorage fail to append entries]]." Symptom:storage_broken disk_broken Self:10.7.0.4:7848 Condition:error-state'
            group: stock
      - text: 'Node {self:word} got error: {err}'
        sign: storage_broken
        raises: error-state
        cases: *error-type
        unverified: true
      - text: 'Encountered an error={err} on StateMachine'
        sign: apply_broken
        raises: error-state
        cases: *error-type
        samples:
          - line: "2025-02-11 08:14:02.551 [JRaft-FSMCaller-Disruptor-0] ERROR StateMachineAdapter:72 - Encountered an error=Status[ESTATEMACHINE<10002>: StateMachine meet critical error when applying one or more tasks] on StateMachine com.shop.Stock, it's highly recommended to implement this method"
            means: 'symptom Text:"Status[ESTATEMACHINE<10002>: StateMachine meet critical error when applying one or more tasks]" Symptom:apply_broken unclear Condition:error-state'
      - text: 'StateMachine threw when applying entries starting at index={index:int}'
        sign: apply_broken
        raises: error-state
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-FSMCaller-Disruptor-0] ERROR FSMCallerImpl:570 - StateMachine threw when applying entries starting at index=4410. Halting state machine to avoid inconsistency.'
            means: 'symptom Index:4410 Symptom:apply_broken Condition:error-state'
      - text: '**Critical error**, fail to appendEntries'
        sign: storage_broken
        what: append
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-LogManager-Disruptor-0] ERROR LogManagerImpl:450 - **Critical error**, fail to appendEntries, nAppent=0, toAppend=8'
            means: 'symptom Symptom:storage_broken What:append'
      - text: 'Node <{self:word}> append [{}, {}] failed, status={err}'
        sign: storage_broken
        what: append
        unverified: true
      - text: 'Node <{self:word}> failed to persist term={term:int} and votedFor='
        sign: storage_broken
        what: vote
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] ERROR NodeImpl:1203 - Node <stock/10.7.0.4:7848> failed to persist term=12 and votedFor=10.7.0.4:7848, stepping down.'
            means: 'symptom Term:12 Symptom:storage_broken Self:10.7.0.4:7848 What:vote'
            group: stock
      - text: 'Node <{self:word}> failed to persist term and votedFor when stepping down'
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'Node <{self:word}> failed to persist votedFor when voting for {peer:word}, term='
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'Node {self:word} transferred leadership to self'
        sign: noise
        unverified: true
      - text: Fail to append configuration
        sign: storage_broken
        what: configuration
        unverified: true
      - text: Fail to init log manager
        sign: storage_broken
        what: log
        unverified: true
      - text: 'Node {self:word} init meta storage failed'
        sign: storage_broken
        what: vote
        unverified: true
      - text: Fail to save raft meta
        sign: storage_broken
        what: vote
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] ERROR LocalRaftMetaStorage:124 - Fail to save raft meta'
            means: 'symptom Symptom:storage_broken What:vote'
      - text: Fail to load raft meta storage
        sign: storage_broken
        what: vote
        unverified: true
      - text: Fail to append entry
        logger: LogStorage
        sign: storage_broken
        what: append
        unverified: true
      - text: 'Fail to init {what:name} storage'
        sign: storage_broken
        unverified: true
      - text: Fail to init RocksDBLogStorage, path=
        sign: storage_broken
        what: log
        unverified: true
      - text: Fail to init logStorage
        sign: storage_broken
        what: log
        unverified: true
      - text: 'Node <{self:word}> init{what:name}Storage failed'
        sign: storage_broken
        unverified: true
      - text: 'Corrupted log entry received from leader, index={index:int}, term={logterm:int}'
        sign: link_down
        trouble: corrupted
        way: in
        what: append
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] ERROR NodeImpl:2141 - Corrupted log entry received from leader, index=4411, term=12, expectedChecksum=81, realChecksum=80'
            means: 'symptom LogTerm:12 Index:4411 Symptom:link_down corrupted in What:append'
      - text: "FATAL ERROR: Can't truncate logs before appliedId={applied:int}, lastIndexKept={index:int}"
        sign: storage_broken
        trouble: corrupted
        what: log
        samples:
          - line: "2025-02-11 08:14:02.551 [JRaft-LogManager-Disruptor-0] ERROR LogManagerImpl:1026 - FATAL ERROR: Can't truncate logs before appliedId=4500, lastIndexKept=4410"
            means: 'symptom Index:4410 Applied:4500 Symptom:storage_broken corrupted What:log'
      - text: 'Truncating storage to lastIndexKept={index:int}'
        sign: log_conflict
        unverified: true
      - text: 'Call fsync on file {} cost {ms:int} ms'
        sign: disk_slow
        what: fsync
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-SegmentFile-1] WARN  SegmentFile:862 - Call fsync on file /data/log/0001  cost 812 ms.'
            means: 'symptom Duration:812ms Symptom:disk_slow What:fsync'
      - text: 'Call fsync on file {} cost '
        sign: disk_slow
        what: fsync
        unverified: true
      - text: 'Fail to recover segment file {text}'
        sign: storage_broken
        trouble: corrupted
        what: log
        unverified: true
      - text: 'Fail to truncateSuffix {index:int} in data path: {}'
        sign: storage_broken
        what: log
        unverified: true
      - text: 'Corrupted {:name} {} segment file {}, will truncate it'
        sign: recovered
        what: cut to what can be read
        unverified: true
      - text: Save raft meta, path=
        sign: noise
        unverified: true
      - text: Raft meta storage is already inited
        sign: noise
        unverified: true
      - text: 'Resetting storage to nextLogIndex={}'
        sign: noise
        unverified: true

      - text: 'Deleting snapshot {}/snapshot/'
        sign: noise
        samples:
          - line: '2025-02-11 08:14:02,551 INFO Deleting snapshot /data/raft/stock/snapshot/snapshot_45.'
            means: 'symptom Symptom:noise'
      - text: 'Renaming {}/temp to {}/snapshot_{index:int}'
        sign: snapshot_made
        samples:
          - line: '2025-02-11 08:14:02,551 INFO Renaming /data/raft/stock/snapshot/temp to /data/raft/stock/snapshot/snapshot_46.'
            means: 'symptom Index:46 Symptom:snapshot_made'
      - text: 'Truncated prefix logs in data path: '
        sign: noise
        samples:
          - line: '2025-02-11 08:14:02,551 INFO Truncated prefix logs in data path: /data/raft/stock/log from log index 45 to 46, cost 0 ms.'
            means: 'symptom Symptom:noise'
      - text: Snapshot uri is empty
        sign: noise
        unverified: true
      - text: Do not set snapshot uri, ignore initSnapshotStorage
        sign: noise
        unverified: true
      - text: 'No data for snapshot reader '
        sign: noise
        unverified: true
      - text: Loading snapshot, meta=
        sign: noise
        unverified: true
      - text: Fail to init snapshot storage
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'Fail to load snapshot from {}, FirstSnapshotLoadDone status is {err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: Wait for FirstSnapshotLoadDone run is interrupted
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> discards an stale snapshot'
        sign: noise
        unverified: true
      - text: 'Fail to save snapshot, status={err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'Fail to save snapshot {}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: Fail to call fsm onSnapshotLoad
        sign: apply_broken
        what: snapshot
        unverified: true
      - text: Fail to register downloading snapshot
        sign: noise
        unverified: true
      - text: Install snapshot copy job was canceled
        sign: noise
        unverified: true
      - text: 'Register DownloadingSnapshot failed: fail to copy file from {}'
        sign: link_down
        way: in
        what: snapshot
        unverified: true
      - text: 'Register DownloadingSnapshot failed: {}'
        sign: noise
        unverified: true
      - text: 'Trying to cancel downloading snapshot: '
        sign: noise
        unverified: true

      # Its lines about elections, members and connections, and those of Nacos around it.
      - text: 'Another peer {peer:word} declares that it is the leader at term {term:int} which was occupied by leader '
        sign: id_conflict
        what: two leaders
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] ERROR NodeImpl:2060 - Another peer 10.7.0.5:7848 declares that it is the leader at term 12 which was occupied by leader 10.7.0.6:7848.'
            means: 'symptom Term:12 Symptom:id_conflict Peer:10.7.0.5:7848 What:two leaders'
      - text: "Node <{self:word}> can't do preVote as it is not in {conf}"
        sign: campaign_barred
        what: not a member
        unverified: true
      - text: "Node <{self:word}> can't do electSelf as it is not in {conf}"
        sign: campaign_barred
        what: not a member
        samples:
          - line: "2025-02-11 08:14:02.551 [JRaft-ElectionTimer-1] WARN  NodeImpl:1168 - Node <stock/10.7.0.4:7848> can't do electSelf as it is not in 10.7.0.5:7848,10.7.0.6:7848."
            means: 'symptom Text:"10.7.0.5:7848,10.7.0.6:7848." Symptom:campaign_barred Self:10.7.0.4:7848 Members:10.7.0.5:7848 10.7.0.6:7848 What:not a member'
            group: stock
      - text: "Node <{self:word}> can't do electSelf as it is not in conf <ConfigurationEntry [id={}, conf={conf}, oldConf="
        sign: campaign_barred
        what: not a member
        unverified: true
      - text: "Node <{self:word}> can't do preVote as it is not in conf <ConfigurationEntry [id={}, conf={conf}, oldConf="
        sign: campaign_barred
        what: not a member
        samples:
          - line: "2026-03-02 09:00:06,000 WARN Node <orders/10.1.0.9:7848> can't do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=4, term=4], conf=10.1.0.5:7848, oldConf=]>."
            means: 'symptom Text:"10.1.0.5:7848" Symptom:campaign_barred Self:10.1.0.9:7848 Members:10.1.0.5:7848 What:not a member'
            group: orders
      - text: "Node <{self:word}> ignore PreVote{}from {peer:word} {}, because the leader {}'s lease is still valid"
        sign: vote_ignored
        set: {type: MsgPreVote}
        samples:
          - line: "2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] INFO  NodeImpl:1803 - Node <stock/10.7.0.4:7848> ignore PreVoteRequest from 10.7.0.9:7848, term=12, currTerm=11, because the leader 10.7.0.5:7848's lease is still valid."
            means: 'symptom Type:MsgPreVote Symptom:vote_ignored Self:10.7.0.4:7848 Peer:10.7.0.9:7848'
            group: stock
      - text: 'Node <{self:word}> ignore PreVoteRequest from {peer:word}, {}as it is not in conf '
        sign: vote_refused
        raises: stranger-campaigns
        what: not a member
        set: {type: MsgPreVote}
        unverified: true
      - text: 'Node <{self:word}> ignore PreVoteRequest from {peer:word} as it is not in conf '
        sign: vote_refused
        raises: stranger-campaigns
        what: not a member
        set: {type: MsgPreVote}
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] WARN  NodeImpl:1790 - Node <stock/10.7.0.4:7848> ignore PreVoteRequest from 10.7.0.9:7848 as it is not in conf <ConfigurationEntry [id=LogId [index=2, term=2], conf=10.7.0.5:7848, oldConf=]>.'
            means: 'symptom Type:MsgPreVote Symptom:vote_refused Self:10.7.0.4:7848 Peer:10.7.0.9:7848 What:not a member Condition:stranger-campaigns'
            group: stock
      - text: 'Node <{self:word}> ignore PreVoteRequest from {peer:word}, term={term:int}, currTerm='
        sign: lower_term
        set: {type: MsgPreVote}
        unverified: true
      - text: 'Node <{self:word}> ignore RequestVoteRequest from {peer:word}, term={term:int}, currTerm='
        sign: lower_term
        unverified: true
      - text: 'Node <{self:word}> received invalid {}Response from {peer:word}, '
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> is a learner, election timer is not started'
        sign: noise
        unverified: true
      - text: "Node <{self:word}> will never participate in election, because it's priority="
        sign: campaign_barred
        what: priority
        unverified: true
      - text: 'Node <{self:word}> raise term {term:int} when '
        sign: noise
        unverified: true
      - text: "Node <{self:word}> term {term:int} doesn't do preVote when installing snapshot"
        sign: campaign_barred
        what: installing snapshot
        unverified: true
      - text: 'Node <{self:word}> reset electionTimeout, currTimer {} state {} new electionTimeout {timer:int}'
        sign: settings
        read: {timer: '{election:ms}'}
        unverified: true
      - text: "Node <{self:word}> init ballot box's lastCommittedIndex={}"
        sign: noise
        unverified: true
      - text: 'onLeaderStart: term={term:int}'
        sign: noise
        unverified: true
      - text: 'onLeaderStop: status={}'
        sign: noise
        unverified: true
      - text: 'onStartFollowing: '
        sign: noise
        unverified: true
      - text: 'onStopFollowing: '
        sign: noise
        unverified: true
      - text: 'onStopFollowing: LeaderChangeContext [leaderId={peer:word} term={term:int}, status=Status[ERAFTTIMEDOUT'
        sign: leader_lost
        unverified: true

      # Transfers.
      - text: 'Node <{self:word}> starts to transfer leadership to peer {peer:word}'
        sign: transfer
        unverified: true
      - text: 'Node <{self:word}> starts to transfer leadership to any peer'
        sign: transfer
        unverified: true
      - text: 'Node <{self:word}> received TimeoutNowRequest from {peer:word}, term={term:int}'
        sign: transfer
        unverified: true
      - text: "Node <{self:word}> can't transfer leadership to peer {peer:word} "
        sign: transfer_failed
        unverified: true
      - text: 'Node <{self:word}> refused to transfer leadership to peer {peer:word} '
        sign: transfer_failed
        unverified: true
      - text: 'Node <{self:word}> failed to transfer leadership to peer={peer:word}'
        sign: transfer_failed
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-Closure-Executor-3] INFO  NodeImpl:3350 - Node <stock/10.7.0.4:7848> failed to transfer leadership to peer=10.7.0.5:7848, reached timeout.'
            means: 'symptom Symptom:transfer_failed Self:10.7.0.4:7848 Peer:10.7.0.5:7848'
            group: stock
      - text: 'Node <{self:word}> failed to transfer leadership to peer {peer:word}'
        sign: transfer_failed
        unverified: true
      - text: 'Fail to find the next candidate, group '
        sign: noise
        unverified: true

      # Members.
      - text: 'Node <{self:word}> change peers from {} to {conf}'
        sign: membership
        unverified: true
      - text: 'Node <{self:word}> set peers from {} to {conf}'
        sign: membership
        what: forced
        unverified: true
      - text: 'Node <{self:word}> set peers to {conf} from empty'
        sign: membership
        what: forced
        unverified: true
      - text: 'Node <{self:word}> set peers need wait current conf changing'
        sign: membership_refused
        unverified: true
      - text: 'Node <{self:word}> set empty peers'
        sign: membership
        what: forced
        unverified: true
      - text: "Node <{self:word}> is in state {}, can't set peers"
        sign: membership_refused
        unverified: true
      - text: 'Adding peers: {text}'
        logger: Node
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> fail to catch up peer {peer:word} when trying to change peers'
        sign: membership_refused
        what: catchup
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-Closure-Executor-3] WARN  NodeImpl:446 - Node <stock/10.7.0.4:7848> fail to catch up peer 10.7.0.9:7848 when trying to change peers from 10.7.0.4:7848 to 10.7.0.4:7848,10.7.0.9:7848.'
            means: 'symptom Symptom:membership_refused Self:10.7.0.4:7848 Peer:10.7.0.9:7848 What:catchup'
            group: stock
      - text: 'Node <{self:word}> caughtUp failed, status={err}, peer={peer:word}'
        sign: membership_refused
        what: catchup
        unverified: true
      - text: 'Node <{self:word}> waitCaughtUp'
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> start the {}replicator failed, peer={peer:word}'
        sign: link_down
        way: out
        unverified: true

      # Connections.
      - text: 'Heartbeat to peer {peer:word} failure'
        sign: contact_lost
        what: heartbeat
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] WARN  Replicator:1242 - Heartbeat to peer 10.7.0.5:7848 failure, try to send a probe request, groupId=stock.'
            means: 'symptom Symptom:contact_lost Peer:10.7.0.5:7848 What:heartbeat'
      - text: 'Fail to connect peer {peer:word} to get leader for group {group:name}'
        sign: link_down
        way: out
        hook: trimGroupStop
        unverified: true
      - text: 'Fail to connect {peer:word}, remoting exception: {err}'
        sign: link_down
        way: out
        samples:
          - line: '2025-02-11 08:14:02.551 [JRaft-RPC-Processor-2] ERROR AbstractClientService:155 - Fail to connect 10.7.0.5:7848, remoting exception: java.util.concurrent.TimeoutException.'
            means: 'symptom Text:"java.util.concurrent.TimeoutException." Symptom:link_down timed_out out Peer:10.7.0.5:7848'
      - text: 'Disconnect from {peer:word}.'
        sign: noise
        unverified: true
      - text: 'Peer {peer:word} is connected'
        sign: link_up
        way: out
        unverified: true
      - text: 'Channel in TRANSIENT_FAILURE state: {peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Channel in SHUTDOWN state: {peer:word}'
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> channel init failed, address={peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Fail to check {} connection to peer={peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Fail to start replicator to peer={peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Fail to add a {}replicator, peer={peer:word}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Fail to parse peer: '
        sign: noise
        unverified: true
      - text: 'Stop replicator to {}'
        sign: noise
        unverified: true
      - text: 'Replicator [group: {group:name}, peer: {peer:word}, type: {}] is started'
        sign: noise
        unverified: true
      - text: 'Replicator [group: {group:name}, peer: {peer:word}, type: {}] is going to quit'
        sign: noise
        unverified: true
      - text: 'Replicator {} '
        logger: Replicator
        sign: noise
        unverified: true
      - text: Previous wait_for_caught_up is not over
        sign: noise
        unverified: true
      - text: 'Too many pending responses {count:int} for replicator'
        sign: overload
        what: responses
        unverified: true
      - text: Fail to add timer for replicator
        sign: noise
        unverified: true
      - text: 'Fail, response term {} dismatch, expect term {}, peer {peer:word}, group {}'
        sign: noise
        unverified: true
      - text: "Peer={peer:word} declares that log at index=0 doesn't match"
        sign: append_refused
        unverified: true
      - text: 'Node <{self:word}> received AppendEntriesRequest from {peer:word} serverId bad format'
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> ignore {}InstallSnapshotRequest '
        sign: noise
        unverified: true
      - text: 'Raft-Node-Lock report: {}blockedMs={ms:int}'
        sign: loop_slow
        what: lock
        unverified: true

      # Nacos.
      - text: "This Raft event changes : RaftEvent{{groupId='{group}', leader='{peer:name}', term={term:int}"
        sign: leader
        samples:
          - line: "2025-02-11 08:14:02,551 INFO This Raft event changes : RaftEvent{groupId='naming_service_metadata', leader='10.7.0.5:7848', term=12, raftClusterInfo=[10.7.0.4:7848, 10.7.0.5:7848]}"
            means: 'symptom Term:12 Symptom:leader Peer:10.7.0.5:7848'
            group: naming_service_metadata
      - text: "This Raft event changes : RaftEvent{{groupId='{group}', leader='', "
        sign: leader_lost
        unverified: true
      - text: '{}The Raft Group [{group:name}] did not find the Leader node'
        sign: no_leader
        unverified: true
      - text: 'create raft group : '
        sign: noise
        samples:
          - line: '2025-02-11 08:14:02,551 INFO create raft group : naming_service_metadata'
            means: 'symptom Symptom:noise'
      - text: Failed to join the cluster, retry...
        sign: join_failed
        unverified: true
      - text: 'Fail to refresh leader for group : {group:name}'
        sign: no_leader
        samples:
          - line: '2026-03-02 08:00:00,000 ERROR Fail to refresh leader for group : orders, status is : Status[UNKNOWN<-1>: Unknown leader]'
            means: 'symptom Symptom:no_leader'
            group: orders
      - text: 'Fail to refresh route configuration for group : {group:name}'
        sign: no_leader
        unverified: true
      - text: 'java.lang.IllegalStateException: Fail to get leader of group {group:name}'
        sign: no_leader
        unverified: true

      # The lines of the Raft that Nacos 1 has of its own, in naming-raft.log: one group, whose members are known by their addresses
      # and print themselves as JSON.
      - text: 'leader timeout, start voting,leader: '
        sign: campaign
        samples:
          - line: '2020-05-06 10:11:12,123 INFO leader timeout, start voting,leader: {"heartbeatDueMs":2500,"ip":"10.0.0.2:8848","leaderDueMs":0,"state":"LEADER","term":6}, term: 6'
            means: 'symptom Symptom:campaign'
      - text: '{self:name} request vote from: {peer:name}'
        logger: raft
        sign: noise
        unverified: true
      - text: 'received approve from peer: '
        sign: noise
        unverified: true
      - text: 'received illegitimate vote, voter-term:{term:int}'
        sign: lower_term
        unverified: true
      - text: 'vote {peer:name} as leader, term: {term:int}'
        sign: vote_granted
        samples:
          - line: '2020-05-06 10:11:12,123 INFO vote 10.0.0.3:8848 as leader, term: 7'
            means: 'symptom Term:7 Symptom:vote_granted Peer:10.0.0.3:8848'
      - text: '{peer:name} has become the LEADER'
        sign: leader
        samples:
          - line: '2020-05-06 10:11:12,123 INFO 10.0.0.3:8848 has become the LEADER'
            means: 'symptom Symptom:leader Peer:10.0.0.3:8848'
      - text: '[RAFT] make remote as leader, remote peer: {}"ip":"{peer:name}"'
        sign: leader
        samples:
          - line: '2020-05-06 10:11:12,123 INFO [RAFT] make remote as leader, remote peer: {"heartbeatDueMs":5000,"ip":"10.0.0.2:8848","leaderDueMs":17017,"state":"LEADER","term":7}'
            means: 'symptom Symptom:leader Peer:10.0.0.2:8848'
      - text: '[RAFT] out of date beat, beat-from-term: {term:int}'
        sign: lower_term
        unverified: true
      - text: '[RAFT] invalid state from master, state: '
        sign: noise
        unverified: true
      - text: 'NACOS-RAFT vote failed: {text}, url: http://{peer:name}/'
        sign: link_down
        way: out
        what: vote
        samples:
          - line: '2020-05-06 10:11:12,123 ERROR NACOS-RAFT vote failed: caused: server is DOWN now, please try again later!;, url: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
            means: 'symptom Text:"caused: server is DOWN now, please try again later!;" Symptom:link_down out Peer:10.0.0.2:8848 What:vote'
      - text: 'NACOS-RAFT beat failed: {text}, peer: {peer:name}'
        sign: link_down
        way: out
        what: heartbeat
        samples:
          - line: '2020-05-06 10:11:12,123 ERROR NACOS-RAFT beat failed: 500, peer: 10.0.0.2:8848'
            means: 'symptom Text:"500" Symptom:link_down out Peer:10.0.0.2:8848 What:heartbeat'
      - text: 'error while sending vote to server: {peer:name}'
        sign: link_down
        way: out
        what: vote
        samples:
          - line: '2020-05-06 10:11:12,123 WARN error while sending vote to server: 10.0.0.2:8848'
            means: 'symptom Symptom:link_down out Peer:10.0.0.2:8848 What:vote'
      - text: 'error while sending heart-beat to peer: {peer:name}'
        sign: link_down
        way: out
        what: heartbeat
        unverified: true

      - text: 'Node <{self:word}> init, term={term:int}, lastLogId=LogId [index={last:int}, term={}], conf={conf}, oldConf='
        sign: started
        samples:
          - line: '2026-03-02 09:00:00,000 INFO Node <orders/10.1.0.9:7848> init, term=4, lastLogId=LogId [index=4, term=4], conf=10.1.0.5:7848, oldConf=.'
            means: 'symptom Term:4 Last:4 Text:"10.1.0.5:7848" Symptom:started Self:10.1.0.9:7848 Members:10.1.0.5:7848'
            group: orders
      - text: 'Node <{self:word}> term {term:int} start preVote'
        sign: campaign
        set: {type: MsgPreVote}
        samples:
          - line: '2026-03-02 09:00:06,000 INFO Node <orders/10.1.0.9:7848> term 4 start preVote.'
            means: 'symptom Type:MsgPreVote Term:4 Symptom:campaign Self:10.1.0.9:7848'
            group: orders
      - text: 'Node <{self:word}> start vote and grant vote self, term={term:int}'
        sign: campaign
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> start vote and grant vote self, term=7.'
            means: 'symptom Term:7 Symptom:campaign Self:10.0.0.1:8081'
            group: orders
      - text: 'Node <{self:word}> received PreVoteRequest from {peer:word}, term={}, currTerm={term:int}, granted={granted:word}, requestLastLogId=LogId [index={index:int}, term={logterm:int}], lastLogId=LogId [index={last:int}'
        sign: vote_granted
        set: {type: MsgPreVote}
        cases: [{if: {granted: 'false{}'}, sign: vote_refused}]
        unverified: true
      - text: 'Node <{self:word}> received PreVoteRequest from {peer:word}, '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received PreVoteRequest from 7, term=7, currTerm=7, granted=7, requestLastLogId=LogId [index=, term=], lastLogId=LogId [index=, term=].'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Node <{self:word}> received PreVoteResponse from {peer:word}, term={term:int}, granted={granted:word}'
        sign: vote_got
        set: {type: MsgPreVoteResp}
        cases: [{if: {granted: 'false{}'}, sign: vote_denied}]
        samples:
          - line: '2024-05-06 10:11:12.123  INFO 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received PreVoteResponse from 10.0.0.2:8081, term=4, granted=true.'
            means: 'symptom Type:MsgPreVoteResp Term:4 Symptom:vote_got Self:10.0.0.1:8081 Peer:10.0.0.2:8081'
            group: orders
      - text: 'Node <{self:word}> received RequestVoteRequest from {peer:word}, term={term:int}, currTerm='
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received RequestVoteRequest from 7, term=7, currTerm=7.'
            means: 'symptom Term:7 Symptom:noise Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Node <{self:word}> received stale RequestVoteResponse from {peer:word}, term={term:int}'
        sign: lower_term
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received stale RequestVoteResponse from 7, term=7, currTerm=7.'
            means: 'symptom Term:7 Symptom:lower_term Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Node <{self:word}> RequestVote to {peer:word} error: {err}'
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [           main] c.a.s.jraft.core.NodeImpl                : Node <orders/10.0.0.1:8081> RequestVote to 10.0.0.2:8081 error: Status[EHOSTDOWN<1010>: connection refused].'
            means: 'symptom Text:"Status[EHOSTDOWN<1010>: connection refused]." Symptom:link_down refused out Self:10.0.0.1:8081 Peer:10.0.0.2:8081'
            group: orders
      - text: 'Node <{self:word}> PreVote to {peer:word} error: {err}'
        sign: link_down
        way: out
        unverified: true
      - text: 'Node <{self:word}> become leader of group, term={term:int}, conf={conf}, oldConf='
        sign: role
        role: Leader
        samples:
          - line: '2024-05-06 10:11:12.123  INFO 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> become leader of group, term=4, conf=10.0.0.1:8081,10.0.0.2:8081,10.0.0.3:8081, oldConf=.'
            means: 'symptom Role:Leader Term:4 Text:"10.0.0.1:8081,10.0.0.2:8081,10.0.0.3:8081" Symptom:role Self:10.0.0.1:8081 Members:10.0.0.1:8081 10.0.0.2:8081 10.0.0.3:8081'
            group: orders
      - text: 'Node <{self:word}> stepDown, term={}, newTerm={term:int}'
        sign: role
        role: Follower
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> stepDown, term=7, newTerm=7, wakeupCandidate=7.'
            means: 'symptom Role:Follower Term:7 Symptom:role Self:10.0.0.1:8081'
            group: orders
      - text: "Node <{self:word}> steps down when alive nodes don't satisfy quorum, term={term:int}, deadNodes={text}, conf={conf}"
        sign: quorum_lost
        samples:
          - line: "2024-05-06 10:11:12 [JRaft-Closure-1] WARN NodeImpl:2342 - Node <orders/10.0.0.1:8081> steps down when alive nodes don't satisfy quorum, term=4, deadNodes=10.0.0.2:8081,10.0.0.3:8081, conf=10.0.0.1:8081,10.0.0.2:8081,10.0.0.3:8081."
            means: 'symptom Term:4 Text:"10.0.0.2:8081,10.0.0.3:8081" Symptom:quorum_lost Self:10.0.0.1:8081 Members:10.0.0.1:8081 10.0.0.2:8081 10.0.0.3:8081'
            group: orders
      - text: 'Candidate node <{self:word}> term {term:int} steps down when election reaching vote timeout'
        sign: no_leader
        what: election
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Candidate node <orders/10.0.0.1:8081> term 7 steps down when election reaching vote timeout: fail to get quorum vote-granted.'
            means: 'symptom Term:7 Symptom:no_leader Self:10.0.0.1:8081 What:election'
            group: orders
      - text: 'Node <{self:word}> send AppendEntriesRequest to '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> send AppendEntriesRequest to 7 term 7 lastCommittedIndex 7 prevLogIndex 7 prevLogTerm 7 logIndex 7 count 7'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081'
            group: orders
      - text: 'Node <{self:word}> send HeartbeatRequest to '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> send HeartbeatRequest to 7 term 7 lastCommittedIndex 7'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081'
            group: orders
      - text: 'Node {self:word} received AppendEntriesResponse from {peer:word} prevLogIndex={index:int} prevLogTerm={logterm:int} count={count:int} fail, {text}'
        sign: append_refused
        way: in
        unverified: true
      - text: 'Node {self:word} received AppendEntriesResponse from {peer:word} '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node orders:10.0.0.1:8081 received AppendEntriesResponse from P prevLogIndex=7 prevLogTerm=7 count=7'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081 Peer:P'
            group: orders
      - text: 'Node {self:word} received HeartbeatResponse from {peer:word} '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node orders:10.0.0.1:8081 received HeartbeatResponse from P prevLogIndex=7 7'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081 Peer:P'
            group: orders
      - text: 'Node <{self:word}> reject term_unmatched AppendEntriesRequest from {peer:word}, term={term:int}, prevLogIndex={index:int}, prevLogTerm={logterm:int}, localPrevLogTerm={}, lastLogIndex={last:int}'
        sign: append_refused
        way: out
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> reject term_unmatched AppendEntriesRequest from 7, term=7, prevLogIndex=7, prevLogTerm=7, localPrevLogTerm=7, lastLogIndex=7, entriesSize=7.'
            means: 'symptom Term:7 LogTerm:7 Index:7 Last:7 Symptom:append_refused out Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Node <{self:word}> ignore stale AppendEntriesRequest from {peer:word}, term={term:int}'
        sign: lower_term
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> ignore stale AppendEntriesRequest from 7, term=7, currTerm=7.'
            means: 'symptom Term:7 Symptom:lower_term Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Node <{self:word}> received AppendEntriesRequest while installing snapshot'
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received AppendEntriesRequest while installing snapshot.'
            means: 'symptom Symptom:noise Self:10.0.0.1:8081'
            group: orders
      - text: 'Node <{self:word}> received AppendEntriesRequest but log manager is busy'
        sign: overload
        what: log manager
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received AppendEntriesRequest but log manager is busy.'
            means: 'symptom Symptom:overload Self:10.0.0.1:8081 What:log manager'
            group: orders
      - text: 'Node <{self:word}> committed log fromIndex={index:int}, toIndex={commit:int}'
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> committed log fromIndex=7, toIndex=7.'
            means: 'symptom Index:7 Commit:7 Symptom:noise Self:10.0.0.1:8081'
            group: orders
      - text: 'Fail to issue RPC to {peer:word}, consecutiveErrorTimes={count:int}, error={err}, groupId={group}'
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.Replicator : Fail to issue RPC to 10.0.0.2:8081, consecutiveErrorTimes=11, error=Status[EINTERNAL<1004>: RPC exception:Connection refused], groupId=orders'
            means: 'symptom Count:11 Text:"Status[EINTERNAL<1004>: RPC exception:Connection refused]" Symptom:link_down refused out Peer:10.0.0.2:8081'
            group: orders
      - text: 'Fail to issue RPC to {peer:word}, consecutiveErrorTimes={count:int}, error={err}'
        sign: link_down
        way: out
        unverified: true
      - text: "Node <{self:word}> fsm is busy, can't set lastCommittedIndex to be {commit:int}"
        sign: apply_behind
        samples:
          - line: "2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> fsm is busy, can't set lastCommittedIndex to be 7, lastCommittedIndex=7."
            means: 'symptom Commit:7 Symptom:apply_behind Self:10.0.0.1:8081'
            group: orders
      - text: 'Node <{self:word}> applyQueue is overload'
        sign: overload
        what: apply queue
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> applyQueue is overload.'
            means: 'symptom Symptom:overload Self:10.0.0.1:8081 What:apply queue'
            group: orders
      - text: 'Node <{self:word}> received InstallSnapshotRequest from {peer:word}, lastIncludedLogIndex={index:int}'
        sign: snapshot_arrived
        samples:
          - line: '2024-05-06 10:11:12.123  WARN 1234 --- [main] c.a.s.jraft.core.NodeImpl : Node <orders/10.0.0.1:8081> received InstallSnapshotRequest from 7, lastIncludedLogIndex=7, lastIncludedLogTerm=7, lastLogId=LogId [index=7, term=7].'
            means: 'symptom Index:7 Symptom:snapshot_arrived Self:10.0.0.1:8081 Peer:7'
            group: orders
      - text: 'Fail to install snapshot at peer={peer:word}, error={err}, group id={group}'
        sign: snapshot_send_failed
        unverified: true
      - text: 'Unable to fsync directory {} on windows'
        sign: noise
        unverified: true
      - text: 'Node <{self:word}> shutdown, currTerm={term:int}'
        sign: stopping
        unverified: true

harmless:
  - text: No data for snapshot reader
    system: nacos
    when: always
    why: there is no snapshot yet
    unless: the server had data before
  - text: Fail to refresh leader for group
    system: nacos
    when: passing
    why: the groups had no leader yet
    unless: it goes on after the start
