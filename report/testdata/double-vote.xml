<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="1" errors="0" time="0">
  <testsuite name="shop" tests="21" failures="1" errors="0" skipped="0" time="0" timestamp="2025-10-20T12:00:00">
    <properties>
      <property name="verdict" value="unsafe"/>
      <property name="summary" value="node 3 voted for node 1 and for node 2 in term 5"/>
      <property name="state" value="impaired"/>
      <property name="label" value="UNSAFE"/>
      <property name="answer" value="Node 3 voted for two candidates in the same term."/>
    </properties>
    <testcase classname="raftdiag.shop" name="decided" time="0"/>
    <testcase classname="raftdiag.shop" name="proposal-dropped" time="0"/>
    <testcase classname="raftdiag.shop" name="no-leader" time="0"/>
    <testcase classname="raftdiag.shop" name="H1 no-broadcast" time="0"/>
    <testcase classname="raftdiag.shop" name="H2 no-response" time="0"/>
    <testcase classname="raftdiag.shop" name="H3 no-delivery" time="0"/>
    <testcase classname="raftdiag.shop" name="H4 no-quorum" time="0"/>
    <testcase classname="raftdiag.shop" name="H5 no-commit-advance" time="0"/>
    <testcase classname="raftdiag.shop" name="apply-stalled" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state double-vote" time="0">
      <failure message="UNSAFE  Node 3 voted for two candidates in the same term." type="double-vote">UNSAFE  Node 3 voted for two candidates in the same term.
        Node 3 voted for node 1 and for node 2 in term 5.

Evidence
  node3.log:10  Message 0: type=MsgRequestVoteResponse, from=3, to=1, term=5, reject=false  ← for node 1
  node3.log:44  Message 0: type=MsgRequestVoteResponse, from=3, to=2, term=5, reject=false  ← for node 2

Next step: the vote was not on disk when it was sent, or was lost at a restart: save HardState before sending.</failure>
    </testcase>
    <testcase classname="raftdiag.shop" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state log-regressed" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.shop" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
