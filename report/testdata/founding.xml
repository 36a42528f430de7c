<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="1" errors="0" time="0">
  <testsuite name="__meta-0" tests="21" failures="1" errors="0" skipped="2" time="0" timestamp="2025-10-20T12:00:00">
    <properties>
      <property name="verdict" value="fault"/>
      <property name="summary" value="the log of leader 2 ends at 0 while nodes 1 and 3 match 1 in term 1"/>
      <property name="state" value="down"/>
      <property name="label" value="DOWN"/>
      <property name="answer" value="H5 no commit advance: the commit index of leader 2 is stuck. Cause: the leader&#39;s log lost entries during its own term."/>
    </properties>
    <testcase classname="raftdiag.__meta-0" name="decided" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="proposal-dropped" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="no-leader" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H1 no-broadcast" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H2 no-response" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H3 no-delivery" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H4 no-quorum" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H5 no-commit-advance" time="0">
      <skipped message="found, and reported in the case &#34;impossible state log-regressed&#34;: the commit index of leader 2 is still 0"/>
    </testcase>
    <testcase classname="raftdiag.__meta-0" name="apply-stalled" time="0">
      <skipped message="a consequence of the failure point; a later gate was passed"/>
    </testcase>
    <testcase classname="raftdiag.__meta-0" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state double-vote" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state log-regressed" time="0">
      <failure message="DOWN  H5 no commit advance: the commit index of leader 2 is stuck. Cause: the leader&#39;s log lost entries during its own term." type="log-regressed">DOWN  H5 no commit advance: the commit index of leader 2 is stuck.
      Cause: the leader&#39;s log lost entries during its own term.
      Since 12:00:00 UTC, 9.4 s before the log ends.

  ✓ H1 broadcast  leader 2 sent entry 1 to nodes 1 and 3
  ✓ H2 response   nodes 1 and 3 responded to entry 1
  ✓ H3 delivery   leader 2 received the responses of nodes 1 and 3
  ✓ H4 quorum     2 of 3 voters acknowledged entry 1
  ✗ H5 commit     the commit index of leader 2 is still 0

Evidence
  chronik-2.log:212  Raft log for __meta-0: last_index=0, committed=0, applied=0, unstable entries=0  ← the leader&#39;s log ends at 0
  chronik-2.log:209  Peer 1: matched=1, next_idx=2, state=Replicate, paused=false, pending_snapshot=0, recent_active=true  ← node 1 holds entry 1
  chronik-2.log:211  Peer 3: matched=1, next_idx=2, state=Replicate, paused=false, pending_snapshot=0, recent_active=true  ← node 3 holds entry 1

Caveat: The logs of nodes 1 and 3 are missing.

Next step: the leader&#39;s storage loses entries: append Ready&#39;s entries before Advance.</failure>
    </testcase>
    <testcase classname="raftdiag.__meta-0" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
