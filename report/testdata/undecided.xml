<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="0" errors="1" time="0">
  <testsuite name="orders-7" tests="21" failures="0" errors="1" skipped="4" time="0">
    <properties>
      <property name="verdict" value="undecided"/>
      <property name="summary" value="entry 9 of leader 1 in term 4 does not commit; where it stopped cannot be told: node 2&#39;s log is not among the inputs"/>
      <property name="state" value="down"/>
      <property name="label" value="DOWN"/>
      <property name="answer" value="Entry 9 is stuck, and the logs do not show at which stage."/>
    </properties>
    <testcase classname="raftdiag.orders-7" name="decided" time="0">
      <error message="DOWN  Entry 9 is stuck, and the logs do not show at which stage." type="undecided">DOWN  Entry 9 is stuck, and the logs do not show at which stage.

  ✓ H1 broadcast  leader 1 sent entry 9 to nodes 2 and 3
  ? H2 response   not logged: no log of nodes 2 and 3
  ? H3 delivery   not logged: no log of nodes 2 and 3
  - H4 quorum     not reached
  - H5 commit     not reached

Evidence
  node1.log:80  Message 0: type=MsgAppend, from=1, to=2, term=4, log_term=4, index=8, commit=8, entries=1  ← the leader&#39;s append to node 2

Caveat: The logs of nodes 2 and 3 are missing.

Next step: give node 2&#39;s log, or node 3&#39;s log.</error>
    </testcase>
    <testcase classname="raftdiag.orders-7" name="proposal-dropped" time="0"/>
    <testcase classname="raftdiag.orders-7" name="no-leader" time="0"/>
    <testcase classname="raftdiag.orders-7" name="H1 no-broadcast" time="0"/>
    <testcase classname="raftdiag.orders-7" name="H2 no-response" time="0">
      <skipped message="not logged: no log of nodes 2 and 3"/>
    </testcase>
    <testcase classname="raftdiag.orders-7" name="H3 no-delivery" time="0">
      <skipped message="not logged: no log of nodes 2 and 3"/>
    </testcase>
    <testcase classname="raftdiag.orders-7" name="H4 no-quorum" time="0">
      <skipped message="not reached"/>
    </testcase>
    <testcase classname="raftdiag.orders-7" name="H5 no-commit-advance" time="0">
      <skipped message="not reached"/>
    </testcase>
    <testcase classname="raftdiag.orders-7" name="apply-stalled" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state double-vote" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state log-regressed" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.orders-7" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
