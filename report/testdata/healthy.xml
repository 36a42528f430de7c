<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="21" failures="0" errors="0" time="0">
  <testsuite name="__meta-0" tests="21" failures="0" errors="0" skipped="0" time="0" timestamp="2025-10-20T12:00:00">
    <properties>
      <property name="verdict" value="healthy"/>
      <property name="summary" value="no sign of a fault: commit rose from 1 to 345, and nothing waited beyond patience"/>
      <property name="state" value="fine"/>
      <property name="label" value="OK"/>
      <property name="answer" value="Writes commit, and no fault was found in these 3,612 lines."/>
    </properties>
    <testcase classname="raftdiag.__meta-0" name="decided" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="proposal-dropped" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="no-leader" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H1 no-broadcast" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H2 no-response" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H3 no-delivery" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H4 no-quorum" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="H5 no-commit-advance" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="apply-stalled" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state two-leaders" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state committed-conflict" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state double-vote" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state term-regressed" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state commit-regressed" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state log-regressed" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state log-lost" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state leader-unmatched" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state progress-broken" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state applied-ahead" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state wrong-peer-address" time="0"/>
    <testcase classname="raftdiag.__meta-0" name="impossible state duplicate-id" time="0"/>
  </testsuite>
</testsuites>
