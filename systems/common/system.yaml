# yaml-language-server: $schema=../../docs/system.schema.json
name: common
title: any system
probes:
  - run: ps -o pid,stat,wchan:20,etime,args -C PROGRAM
    shows: "the process state: T is stopped, D is blocked on I/O"
    where: the affected node, on Linux
    takes: 1 s
    decides: [process-paused]
    hints: [loop-stalled, leader-stalled, slow-disk]
    heed: the arguments may contain passwords
  - run: kubectl -n NAMESPACE get pods -o wide; kubectl -n NAMESPACE describe pod POD; kubectl -n NAMESPACE logs --previous POD
    shows: restarts, with exit code, reason and time
    where: any machine with kubectl
    takes: 2 s
    decides: [node-restart, node-down]
    heed: without an etcd quorum, kubectl hangs or shows stale state; use crictl ps -a on each machine instead. describe prints the container's environment, so remove passwords before you share the output
    status: kubectl get pods
