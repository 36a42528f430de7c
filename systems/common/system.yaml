# yaml-language-server: $schema=../../docs/system.schema.json
name: common
title: any system
probes:
  - run: ps -o pid,stat,wchan:20,etime,args -C PROGRAM
    shows: "the state of the process: T is stopped, D waits for the disk"
    where: the node in question, on Linux
    takes: 1 s
    decides: [process-paused]
    hints: [loop-stalled, leader-stalled, slow-disk]
    heed: the arguments may hold passwords
  - run: kubectl -n NAMESPACE get pods -o wide; kubectl -n NAMESPACE describe pod POD; kubectl -n NAMESPACE logs --previous POD
    shows: restarts, with exit code, reason and time
    where: any machine with kubectl
    takes: 2 s
    decides: [node-restart, node-down]
    heed: "without an etcd quorum kubectl does not answer, or shows old states: then crictl ps -a on each machine. describe prints the container's environment: take passwords out before you pass it on"
    status: kubectl get pods
