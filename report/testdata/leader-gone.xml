<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="1" errors="0" time="0">
  <testsuite name="group without a name" tests="21" failures="1" errors="0" skipped="7" time="0" timestamp="2025-10-20T12:00:00">
    <properties>
      <property name="verdict" value="fault"/>
      <property name="summary" value="the leader was lost and another elected: etcd0 (3271337b9e069612) is gone: its log ends 28s before the others&#39;, and its peers&#39; connections break"/>
      <property name="state" value="recovered"/>
      <property name="label" value="RECOVERED"/>
      <property name="answer" value="Incident of 3.2 s from 12:00:36 UTC. Likely cause: etcd0 went down."/>
    </properties>
    <testcase classname="raftdiag.group without a name" name="decided" time="0"/>
    <testcase classname="raftdiag.group without a name" name="proposal-dropped" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="no-leader" time="0">
      <failure message="RECOVERED  Incident of 3.2 s from 12:00:36 UTC. Likely cause: etcd0 went down." type="no-leader">RECOVERED  Incident of 3.2 s from 12:00:36 UTC. Likely cause: etcd0 went down.

Evidence
  etcd0.log:97  grpc service status changed  ← the last line of etcd0
  etcd1.log:87  lost TCP streaming connection with remote peer: unexpected EOF  ← it cannot reach etcd0
  etcd2.log:87  lost TCP streaming connection with remote peer: unexpected EOF  ← it cannot reach etcd0</failure>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="H1 no-broadcast" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="H2 no-response" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="H3 no-delivery" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="H4 no-quorum" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="H5 no-commit-advance" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="apply-stalled" time="0">
      <skipped message="these logs print no messages, so it cannot be told (log messages and progress: raftdiag explain logging says how)"/>
    </testcase>
    <testcase classname="raftdiag.group without a name" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state double-vote" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state log-regressed" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.group without a name" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
