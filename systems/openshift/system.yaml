# yaml-language-server: $schema=../../docs/system.schema.json
name: openshift
title: OpenShift
runs: etcd
detect: [openshift-etcd, 'etcd-serving-']
probes:
  - run: oc exec -n openshift-etcd -c etcdctl etcd-NODE -- etcdctl endpoint status -w json
    twice: true
    shows: which members respond, which is the leader, and each one's applied index
    where: any machine with oc
    takes: 8 s
    decides: [no-leader, quorum-lost, apply-stalled, quota-exceeded]
    heed: without a quorum, oc may not respond. In that case, run it with crictl exec on a control-plane node
    status: etcdctl endpoint status
    script: ask etcdctl endpoint status -w json
collect:
  via: kubectl
  files:
    - path: /var/log/pods/openshift-etcd_etcd-*/etcd/*.log
  url: https://127.0.0.1:2379
  namespace: openshift-etcd
  selector: app=etcd
  container: etcdctl
  log_container: etcd
