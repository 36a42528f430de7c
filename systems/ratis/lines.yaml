# yaml-language-server: $schema=../../docs/lines.schema.json
dialects:
  # The words of Apache Ratis. Nearly every line begins with the member, s1@group-1BB0, which is node and group.
  - name: Ratis
    doc: >-
      Apache Ratis (Ozone and others): roles, elections, leaders, appenders that time out, leaderships lost, snapshots. Members
      print as s1@group-1BB0.
    family: Raft
    applies:
      - {message: '{}@group-{}'}
      - {logger: 'org.apache.ratis{}'}
    finish: splitRatisMembers
    rules:
      - text: '{self:word}: changes role from {} to {role:word} at term {term:int} for {text}'
        sign: role
        samples:
          - line: '2024-05-06 10:11:12,123 [s1@group-1BB0AA22CC33-LeaderElection5] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0AA22CC33: changes role from CANDIDATE to LEADER at term 2 for changeToLeader'
            means: 'symptom Role:Leader Term:2 Text:"changeToLeader" Symptom:role Self:s1'
            group: group-1BB0AA22CC33
      - text: '{self:word}: change Leader from {} to {leader:word} at term {term:int} for {text}'
        sign: leader
        cases:
          - {if: {leader: 'null'}, sign: leader_lost}
          - {if: {leader: '{peer}'}}
        samples:
          - line: '2024-05-06 10:11:12,123 [main] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0AA22CC33: change Leader from null to s2 at term 5 for appendEntries'
            means: 'symptom Term:5 Text:"appendEntries" Symptom:leader Self:s1 Peer:s2'
            group: group-1BB0AA22CC33
      - text: '{self:word}: change to CANDIDATE, lastRpcElapsedTime:{dur:word}, electionTimeout:'
        sign: campaign
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: change to CANDIDATE, lastRpcElapsedTime:7ms, electionTimeout:7'
            means: 'symptom Duration:7ms Symptom:campaign Self:s1'
            group: group-1BB0
      - text: '{self:word}: begin an election at term {term:int} for '
        sign: campaign
        samples:
          - line: '2024-05-06 10:11:12,123 [s1@group-1BB0AA22CC33-LeaderElection5] INFO org.apache.ratis.server.impl.LeaderElection: s1@group-1BB0AA22CC33-LeaderElection5: begin an election at term 3 for 7: [s1, s2, s3]'
            means: 'symptom Term:3 Symptom:campaign Self:s1'
            group: group-1BB0AA22CC33
      - text: '{self:word} got exception when requesting votes: {err}'
        sign: link_down
        way: out
        what: vote
        samples:
          - line: '2024-05-06 10:11:12,123 [s1@group-1BB0AA22CC33-LeaderElection5] INFO org.apache.ratis.server.impl.LeaderElection: s1@group-1BB0AA22CC33-LeaderElection5 got exception when requesting votes: java.net.ConnectException: Connection refused'
            means: 'symptom Text:"java.net.ConnectException: Connection refused" Symptom:link_down refused out Self:s1 What:vote'
            group: group-1BB0AA22CC33
      - text: '{self:word} {phase:word} round {}: submit vote requests at term {term:int} for '
        sign: campaign
        cases: [{if: {phase: PRE_VOTE}, set: {type: MsgPreVote}}]
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0 PRE_VOTE round 7: submit vote requests at term 7 for 7'
            means: 'symptom Type:MsgPreVote Term:7 Symptom:campaign Self:s1'
            group: group-1BB0
      - text: '{self:word} {:word} round {}: result '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0 ELECTION round 7: result 7'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: {} received {count:int} response(s) and {} exception(s)'
        sign: noise
        unverified: true
      - text: '{self:word}: receive requestVote({phase:word}, {peer:word}, {}, {term:int}, '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: receive requestVote(ELECTION, s2, group-1BB0, 7, (t:7, i:7))'
            means: 'symptom Term:7 Symptom:noise Self:s1 Peer:s2'
            group: group-1BB0
      - text: "{self:word} replies to {} vote request: {text}. Peer's state: "
        sign: noise
        hook: readRatisVote
        samples:
          - line: "2024-05-06 10:11:12,123 [grpc-default-executor-0] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0AA22CC33 replies to ELECTION vote request: s2<-s1#0:FAIL-t5-last:(t:4, i:90). Peer's state: s1@group-1BB0AA22CC33:t5"
            means: 'symptom Term:5 Symptom:vote_refused Self:s1 Peer:s2'
            group: group-1BB0AA22CC33
      - text: '{self:word}: Timed out appendEntries, errorCount={count:int}'
        sign: link_down
        trouble: timed_out
        way: out
        unverified: true
      - text: '{self:word}: Timed out HEARTBEAT appendEntries, errorCount={count:int}'
        sign: link_down
        trouble: timed_out
        way: out
        samples:
          - line: '2024-05-06 10:11:12,123 [timer] WARN org.apache.ratis.grpc.server.GrpcLogAppender: s1@group-1BB0AA22CC33->s2-GrpcLogAppender: Timed out HEARTBEAT appendEntries, errorCount=3, request=AppendEntriesRequest'
            means: 'symptom Count:3 Symptom:link_down timed_out out Self:s1 Peer:s2'
            group: group-1BB0AA22CC33
      - text: '{self:word}: HEARTBEAT appendEntries Timeout, request='
        sign: link_down
        trouble: timed_out
        way: out
        unverified: true
      - text: '{self:word}: {}appendEntries Timeout, request='
        sign: link_down
        trouble: timed_out
        way: out
        unverified: true
      - text: '{self:word}-LogAppenderDaemon failed'
        sign: link_down
        raises: ratis/appender-failed
        samples:
          - line: '2024-05-06 10:11:12,123 [t] ERROR org.apache.ratis.server.leader.LogAppenderDaemon: om-3@group-1BB0->om-2-GrpcLogAppender-LogAppenderDaemon failed'
            means: 'symptom Symptom:link_down out Self:om-3 Peer:om-2 What:appender Condition:ratis/appender-failed'
        way: out
        what: appender
      - text: 'org.apache.ratis.server.raftlog.RaftLogIOException: Log entry not found: index = {index:int}'
        sign: entries_lost
        unverified: true
      - text: '{self:word}: JVM pause detected {dur:word} longer than the close-threshold {}, shutting down'
        sign: loop_slow
        raises: ratis/closed-after-pause
        what: JVM pause
        unverified: true
      - text: 'JvmPauseMonitor-{self:word}: Detected pause in JVM or host machine approximately {dur:word}'
        sign: loop_slow
        what: JVM pause
        samples:
          - line: '2026-03-02 08:00:40,100 WARN  util.JvmPauseMonitor (JvmPauseMonitor.java:detectPause(168)) - JvmPauseMonitor-om2: Detected pause in JVM or host machine approximately 31.5s without any GCs.'
            means: 'symptom Duration:31.5s Symptom:loop_slow Self:om2 What:JVM pause'
      - text: '{self:word}: Detected pause in JVM or host machine approximately {dur:word}'
        sign: loop_slow
        what: JVM pause
        unverified: true
      - text: 'Follower {}(c{:int},m{:int},n{:int}, attendVote='
        sign: noise
        unverified: true
      - text: '{self:word}: Failed to appendEntries (retry={}){err}'
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: Failed to appendEntries (retry=7)'
            means: 'symptom Symptom:link_down out Self:s1'
            group: group-1BB0
      - text: '{self:word}: Follower failed (request='
        sign: link_down
        way: out
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: Follower failed (request=null, errorCount=7); keep nextIndex (7) unchanged and retry.7'
            means: 'symptom Symptom:link_down out Self:s1'
            group: group-1BB0
      - text: '{self:word}: Lost leadership on term: {term:int}. Election timeout: {dur:word}. In charge for: '
        sign: quorum_lost
        samples:
          - line: '2024-05-06 10:11:12,123 [main] WARN org.apache.ratis.server.impl.LeaderStateImpl: s1@group-1BB0AA22CC33-LeaderStateImpl: Lost leadership on term: 5. Election timeout: 5000ms. In charge for: 90000ms. Conf: x'
            means: 'symptom Term:5 Duration:5s Symptom:quorum_lost Self:s1'
            group: group-1BB0AA22CC33
      - text: '{self:word}: Failed appendEntries, previous log entry {} not found'
        sign: append_refused
        way: out
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: Failed appendEntries, previous log entry 7 not found'
            means: 'symptom Symptom:append_refused out Self:s1'
            group: group-1BB0
      - text: '{self:word}: Failed appendEntries, '
        sign: noise
        unverified: true
      - text: '{self:word}: Failed appendEntries as '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: Failed appendEntries as snapshot (7) installation is in progress'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: appendEntries* '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: appendEntries* HEARTBEAT: 7'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: received a reply '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: received a reply {7same reply7}, request={7}'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: received the first reply '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: received the first reply 7'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: received INCONSISTENCY reply with nextIndex {last:int}'
        sign: append_refused
        way: in
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: received INCONSISTENCY reply with nextIndex 7, errorCount=7, request=7'
            means: 'symptom Last:7 Symptom:append_refused in Self:s1'
            group: group-1BB0
      - text: '{self:word}: matchIndex: '
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: matchIndex: 7 '
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: nextIndex'
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: nextIndex 7'
            means: 'symptom Symptom:noise Self:s1'
            group: group-1BB0
      - text: '{self:word}: followerNextIndex = {index:int} but logStartIndex = {}, send snapshot '
        sign: snapshot_sent
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: s1@group-1BB0: followerNextIndex = 7 but logStartIndex = 7, send snapshot 7 to follower'
            means: 'symptom Index:7 Symptom:snapshot_sent Self:s1'
            group: group-1BB0
      - text: '{self:word}: installed snapshot '
        sign: snapshot_applied
        unverified: true
      - text: 'installed snapshot {} successfully'
        sign: snapshot_applied
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: installed snapshot 7 successfully'
            means: 'symptom Symptom:snapshot_applied'
      - text: 'Follower {peer:word} acknowledged installing snapshot'
        sign: noise
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: Follower 7 acknowledged installing snapshot'
            means: 'symptom Symptom:noise Peer:7'
      - text: 'JVM pause detected {dur:word} longer than the step-down-threshold '
        sign: loop_slow
        what: JVM pause
        samples:
          - line: '2024-05-06 10:11:12,123 [t] INFO org.apache.ratis.server.RaftServer$Division: JVM pause detected 7 longer than the step-down-threshold 7'
            means: 'symptom Duration:7s Symptom:loop_slow What:JVM pause'
      - text: '{self:word}-StateMachineUpdater caught a Throwable'
        sign: apply_broken
        raises: ratis/closed-after-error
        quote: true
        samples:
          - line: '2024-05-06 10:11:12,123 [main] ERROR org.apache.ratis.server.RaftServer: s1@group-1BB0AA22CC33-StateMachineUpdater caught a Throwable.'
            means: 'symptom Text:"s1@group-1BB0AA22CC33-StateMachineUpdater caught a Throwable." Symptom:apply_broken Self:s1 Condition:ratis/closed-after-error'
      - text: 'Failed to start Grpc server'
        sign: died
        what: listener
        quote: true
        samples:
          - line: '2024-05-06 10:11:12,123 [main] ERROR org.apache.ratis.server.RaftServer: Failed to start Grpc server'
            means: 'symptom Text:"Failed to start Grpc server" Symptom:died What:listener'
      - text: '{self:word}: start as a follower, conf={text}'
        sign: started
        unverified: true
      - text: '{self:word}: start {role:word}'
        sign: noise
        unverified: true
      - text: '{self:word}: shutdown'
        sign: stopping
        unverified: true
      - text: '{self:word}: set configuration {text}'
        sign: membership
        unverified: true
  - name: Ratis exceptions
    doc: the exceptions of Apache Ratis for a damaged log, which stand on lines of their own.
    family: Raft
    rules:
      - text: '{}ratis.protocol.exceptions.ChecksumException: {text}'
        sign: storage_broken
        trouble: corrupted
        what: log
        samples:
          - line: 'Caused by: org.apache.ratis.protocol.exceptions.ChecksumException: Log entry corrupted: Calculated checksum is 0A1B2C3D but read checksum is 00000000.'
            means: 'symptom Text:"Log entry corrupted: Calculated checksum is 0A1B2C3D but read checksum is 00000000." Symptom:storage_broken corrupted What:log'
