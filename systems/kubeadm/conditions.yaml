# yaml-language-server: $schema=../../docs/conditions.schema.json

# Why the kubelet keeps stopping etcd. Of those whose lines coincide with the last stop, the highest rank wins.

unexplained-stops:
  like: stop-loop
  step:
    says: >-
      To see why the kubelet stops etcd on {node}, pass raftdiag these two logs too.
      At its default verbosity, the kubelet reports a failed probe only in the pod's events, which `kubectl raftdiag` collects.
    run: [journalctl --utc -u kubelet > kubelet.log, journalctl --utc -u containerd > containerd.log]
sandbox-changed:
  like: stop-loop
  rank: 61
  says: The kubelet keeps stopping etcd on {node} because the pod's sandbox dies. The usual reason is a cgroup driver mismatch.
  step:
    says: >-
      Compare the cgroup drivers on {node}. If the kubelet's is systemd, set SystemdCgroup = true in /etc/containerd/config.toml
      and restart containerd. Leave etcd's data unchanged.
    run: [grep cgroupDriver /var/lib/kubelet/config.yaml, containerd config dump | grep SystemdCgroup]
  unknown: What ends the sandbox.
liveness-probe-fails:
  like: probe-fails
  says: The kubelet keeps stopping etcd on {node} because its liveness probe fails.
  step:
    says: >-
      Check that the probe's path and port on {node} match etcd's version and --listen-metrics-urls. If the probe times out,
      check the disk and the CPU. Leave etcd's data unchanged.
    run: [grep -A 9 livenessProbe /etc/kubernetes/manifests/etcd.yaml]
startup-probe-fails:
  like: probe-fails
  says: The kubelet keeps stopping etcd on {node} because its startup probe does not pass in time.
  step:
    says: >-
      Check that the probe's path and port on {node} match etcd's version and --listen-metrics-urls. If etcd needs longer to load
      its data, raise failureThreshold. Leave etcd's data unchanged.
    run: [grep -A 9 startupProbe /etc/kubernetes/manifests/etcd.yaml]
manifest-changes:
  like: stop-loop
  rank: 62
  needs: 3  # an upgrade and its rollback are two
  says: The kubelet keeps replacing the etcd pod on {node} because its manifest keeps changing.
  step:
    says: Find what rewrites the manifest on {node}, such as configuration management. Move any copy of it out of that directory.
    run: [ls -l --full-time /etc/kubernetes/manifests]
  unknown: What changes the manifest.
backs-off:
  like: restart-delayed
  says: The kubelet reports CrashLoopBackOff for etcd on {node}.
  step:
    says: Pass raftdiag the log of etcd on {node} too.
    run: ["ls /var/log/pods/kube-system_etcd-*/etcd/"]

# What the conditions of a client mean, where that client is kube-apiserver.

witness-no-leader:
  like: no-leader
  says: kube-apiserver cannot serve writes because its etcd member is running without a leader.
  step:
    says: >-
      Check etcd on the other control-plane nodes; its logs are in /var/log/pods. Restarting the API server or its local etcd
      does not help.
    run: [crictl ps -a --name etcd]
witness-requests-fail:
  like: requests-fail
  says: Requests from kube-apiserver to etcd fail or time out.
  step: &read-all-etcd-logs
    says: Check etcd on every control-plane node, and pass raftdiag its logs from /var/log/pods.
    run: [crictl ps -a --name etcd]
witness-client-cannot-connect:
  like: client-cannot-connect
  says: kube-apiserver cannot connect to etcd.
  step: *read-all-etcd-logs
  unknown: The state of etcd's members. These lines come from the API server.
