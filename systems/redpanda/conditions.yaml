# yaml-language-server: $schema=../../docs/conditions.schema.json
crash-loop:
  like: start-failed
  rank: 29
  says: "{Node} refuses to start, because it has crashed more often in a row than crash_loop_limit allows."
  step:
    says: Find why the earlier runs ended. After that is mended, remove the file startup_log from the data directory and start {node}.
parts-differ:
  like: bad-config
  rank: 86
  cause: cluster-id-mismatch
  says: "The controller log and the key-value store of {node} belong to different clusters. One of them may have been emptied."
  step:
    says: Copy the data directory of {node}, and check whether the other brokers have a controller.
    run: [rpk cluster health]
# The alert is repeated once an hour, and no line ends it.
writes-refused:
  like: quota
  every: 900
  until: [started]
  says: "A broker has less free disk space than storage_min_free_bytes, so {node} refuses producers."
  step:
    says: Grow the volume or shorten the retention. Delete no file in the data directory.
    run: [df -h, rpk cluster logdirs describe]
  unknown: Whether there is room again. Redpanda does not log that.
