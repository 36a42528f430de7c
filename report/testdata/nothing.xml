<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="raftdiag" tests="1" failures="0" errors="1" time="0">
  <testsuite name="raftdiag" tests="1" failures="0" errors="1" skipped="0" time="0">
    <testcase classname="raftdiag" name="inputs" time="0">
      <error message="NOTHING READ  No line of these inputs was recognised." type="nothing-read">NOTHING READ  No line of these inputs was recognised.

  the file is empty
  no line is of a known format (hint: raftdiag explain lists the formats)

Note: 3,100 lines were read and none states a fact of Raft (hint: is the log level too high? see raftdiag explain logging)

Next step: pass the logs of the cluster&#39;s nodes, at level info or more verbose. For your own program, add tracing.
  raftdiag explain logging

More: raftdiag formats FILE
      raftdiag formats learn --mapping FILE &gt; mapping.yaml</error>
    </testcase>
  </testsuite>
</testsuites>
