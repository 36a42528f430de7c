<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="1" errors="0" time="0">
  <testsuite name="raft/orders" tests="21" failures="1" errors="0" skipped="4" time="0" timestamp="2025-10-20T12:00:00">
    <properties>
      <property name="verdict" value="fault"/>
      <property name="summary" value="entry 41 of leader 10276657743932975437 in term 7 does not commit: nodes 9372538179322589801 and 8211f1d0f64f3269 are down, so no quorum can form"/>
      <property name="state" value="down"/>
      <property name="label" value="DOWN"/>
      <property name="answer" value="H4 no quorum: 2 of 3 voters are down. Cause: nodes 8211f1d0f64f3269 and 9372538179322589801 are down."/>
    </properties>
    <testcase classname="raftdiag.raft/orders" name="decided" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="proposal-dropped" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="no-leader" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="H1 no-broadcast" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="H2 no-response" time="0">
      <skipped message="not reached: nodes 9372538179322589801 and 8211f1d0f64f3269 are down"/>
    </testcase>
    <testcase classname="raftdiag.raft/orders" name="H3 no-delivery" time="0">
      <skipped message="not reached: nodes 9372538179322589801 and 8211f1d0f64f3269 are down"/>
    </testcase>
    <testcase classname="raftdiag.raft/orders" name="H4 no-quorum" time="0">
      <failure message="DOWN  H4 no quorum: 2 of 3 voters are down." type="no-quorum">DOWN  H4 no quorum: 2 of 3 voters are down.
      Since 07:14:02 UTC, 4 h 46 min before the logs end.

  ✓ H1 broadcast  leader 10276657743932975437 sent entry 41 to nodes 9372538179322589801 and 8211f1d0f64f3269
  - H2 response   not reached: nodes 9372538179322589801 and 8211f1d0f64f3269 are down
  - H3 delivery   not reached: nodes 9372538179322589801 and 8211f1d0f64f3269 are down
  ✗ H4 quorum     1 of 3 voters acknowledged entry 41; nodes 9372538179322589801 and 8211f1d0f64f3269 are down
  - H5 commit     not reached

Evidence
  pods/raft-1/app.log:900    panic: runtime error: 写入失败 &lt;U+1F4A5&gt; at 磁盘 /var/lib/raft  ← the process ends here
  pods/raft-0/app.log:18420  Failed to send message to peer 8211f1d0f64f3269: connection refused  ← refused, and never again heard

Next step: unless the stop was intended, read the node&#39;s last lines for a panic or an exit. If it is still down, start it with its data.</failure>
    </testcase>
    <testcase classname="raftdiag.raft/orders" name="H5 no-commit-advance" time="0">
      <skipped message="not reached"/>
    </testcase>
    <testcase classname="raftdiag.raft/orders" name="apply-stalled" time="0">
      <skipped message="a consequence of the failure point; a later gate was passed"/>
    </testcase>
    <testcase classname="raftdiag.raft/orders" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state double-vote" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state log-regressed" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.raft/orders" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
