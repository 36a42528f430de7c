# yaml-language-server: $schema=../../docs/lines.schema.json
# These lines say why the kubelet stops or replaces an etcd pod. Each also comes once with a reboot or an upgrade, so they are noise
# until they coincide with repeated stops. A static pod is named etcd-NODE, and its member NODE.
dialects:
  - name: kubelet and containerd
    doc: why an etcd static pod is stopped, from the kubelet's log, containerd's log and the pod's events.
    family: etcd
    rules:
      # containerd. The attempt counts the sandboxes of one pod UID, and a changed manifest has a new UID.
      - text: 'RunPodSandbox for &PodSandboxMetadata{{Name:etcd-{peer:name},Uid:{:name},Namespace:kube-system,Attempt:{attempt:int},'
        sign: noise
        what: supervisor
        raises: kubeadm/sandbox-changed
        quote: true
        cases:
          - {if: {message: '{} returns sandbox id {}'}, skip: true}
          - {if: {attempt: '0'}, raises: kubeadm/manifest-changes}
        samples:
          - line: 'time="2026-03-02T08:00:42.501453868Z" level=info msg="RunPodSandbox for &PodSandboxMetadata{Name:etcd-cp3,Uid:8c46f7038350d3610d548fa4f15c1ca6,Namespace:kube-system,Attempt:2,}"'
            means: 'symptom Text:"RunPodSandbox for &PodSandboxMetadata{Name:etcd-cp3,Uid:8c46f7038350d3610d548fa4f15c1ca6,Namespace:kube-system,Attempt:2,}" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/sandbox-changed'
          - line: 'time="2026-03-02T08:00:42.501453868Z" level=info msg="RunPodSandbox for &PodSandboxMetadata{Name:etcd-cp3,Uid:71b855cf5b1d8f87c5bc56d78718d56b,Namespace:kube-system,Attempt:0,}"'
            means: 'symptom Text:"RunPodSandbox for &PodSandboxMetadata{Name:etcd-cp3,Uid:71b855cf5b1d8f87c5bc56d78718d56b,Namespace:kube-system,Attempt:0,}" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/manifest-changes'

      # The kubelet, at its default verbosity.
      - text: Error syncing pod, skipping
        sign: noise
        what: supervisor
        raises: kubeadm/backs-off
        applies: {pod: 'kube-system/etcd-{}', err: '{} with CrashLoopBackOff{}'}
        read: &pod [pod: 'kube-system/etcd-{peer}']
        samples:
          - line: 'E0302 08:00:52.166491     400 pod_workers.go:1324] "Error syncing pod, skipping" err="failed to \"StartContainer\" for \"etcd\" with CrashLoopBackOff: \"back-off 10s restarting failed container=etcd pod=etcd-cp3_kube-system(8c46f7038350d3610d548fa4f15c1ca6)\"" pod="kube-system/etcd-cp3" podUID="8c46f7038350d3610d548fa4f15c1ca6"'
            means: 'symptom Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/backs-off'
      - text: Deleted mirror pod as it didn't match the static Pod
        sign: noise
        what: supervisor
        raises: kubeadm/manifest-changes
        applies: {pod: 'kube-system/etcd-{}'}
        read: *pod
        samples:
          - line: 'I0302 08:00:06.047069     400 kubelet.go:3209] "Deleted mirror pod as it didn''t match the static Pod" pod="kube-system/etcd-cp3"'
            means: 'symptom Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/manifest-changes'

      # The kubelet with -v=2.
      - text: No ready sandbox for pod can be found. Need to start a new one
        sign: noise
        what: supervisor
        raises: kubeadm/sandbox-changed
        applies: {pod: 'kube-system/etcd-{}'}
        read: *pod
        samples:
          - line: 'I0302 08:00:27.211412     400 util.go:52] "No ready sandbox for pod can be found. Need to start a new one" pod="kube-system/etcd-cp3"'
            means: 'symptom Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/sandbox-changed'
      - text: Message for Container of pod
        sign: noise
        what: supervisor
        raises: kubeadm/liveness-probe-fails
        applies: {pod: 'kube-system/etcd-{}', containerMessage: '{} probe, will be restarted'}
        read: *pod
        keys: {containerMessage: text}
        cases:
          - {if: {containerMessage: '{} failed startup probe{}'}, raises: kubeadm/startup-probe-fails}
        samples:
          - line: 'I0302 08:00:30.141207     400 kuberuntime_manager.go:1182] "Message for Container of pod" containerName="etcd" containerStatusID={"Type":"containerd","ID":"9a3f09e3f969"} pod="kube-system/etcd-cp3" containerMessage="Container etcd failed liveness probe, will be restarted"'
            means: 'symptom Text:"Container etcd failed liveness probe, will be restarted" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/liveness-probe-fails'
          - line: 'I0302 08:00:30.141207     400 kuberuntime_manager.go:1182] "Message for Container of pod" containerName="etcd" containerStatusID={"Type":"containerd","ID":"9a3f09e3f969"} pod="kube-system/etcd-cp3" containerMessage="Container etcd failed startup probe, will be restarted"'
            means: 'symptom Text:"Container etcd failed startup probe, will be restarted" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/startup-probe-fails'
      - text: SyncLoop REMOVE
        sign: noise
        what: supervisor
        raises: kubeadm/manifest-changes
        applies: {source: file, pods: '["kube-system/etcd-{}"]'}
        read: [pods: '["kube-system/etcd-{peer}"]']
        samples:
          - line: 'I0302 08:00:02.951127     400 kubelet.go:2525] "SyncLoop REMOVE" source="file" pods=["kube-system/etcd-cp3"]'
            means: 'symptom Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/manifest-changes'

      # The pod's events, as the collection script prints them. The time is that of the last repeat.
      - text: 'pod/etcd-{peer:name} SandboxChanged (x{count:int})'
        sign: noise
        what: supervisor
        raises: kubeadm/sandbox-changed
        quote: true
        samples:
          - line: '2026-03-02T08:00:49Z pod/etcd-cp3 SandboxChanged (x3): Pod sandbox changed, it will be killed and re-created.'
            means: 'symptom Count:3 Text:"pod/etcd-cp3 SandboxChanged (x3): Pod sandbox changed, it will be killed and re-created." Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/sandbox-changed'
      - text: 'pod/etcd-{peer:name} Killing (x{count:int}): Container etcd failed {probe:word} probe'
        sign: noise
        what: supervisor
        raises: kubeadm/liveness-probe-fails
        quote: true
        cases:
          - {if: {probe: startup}, raises: kubeadm/startup-probe-fails}
        samples:
          - line: '2026-03-02T08:00:30Z pod/etcd-cp3 Killing (x3): Container etcd failed liveness probe, will be restarted'
            means: 'symptom Count:3 Text:"pod/etcd-cp3 Killing (x3): Container etcd failed liveness probe, will be restarted" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/liveness-probe-fails'
          - line: '2026-03-02T08:00:30Z pod/etcd-cp3 Killing (x3): Container etcd failed startup probe, will be restarted'
            means: 'symptom Count:3 Text:"pod/etcd-cp3 Killing (x3): Container etcd failed startup probe, will be restarted" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/startup-probe-fails'
      - text: 'pod/etcd-{peer:name} BackOff (x{:int}): Back-off restarting failed container'
        sign: noise
        what: supervisor
        raises: kubeadm/backs-off
        quote: true
        samples:
          - line: '2026-03-02T08:00:54Z pod/etcd-cp3 BackOff (x3): Back-off restarting failed container etcd in pod etcd-cp3_kube-system(8c46f7038350d3610d548fa4f15c1ca6)'
            means: 'symptom Text:"pod/etcd-cp3 BackOff (x3): Back-off restarting failed container etcd in pod etcd-cp3_kube-system(8c46f7038350d3610d548fa4f15c1ca6)" Symptom:noise Peer:cp3 What:supervisor Condition:kubeadm/backs-off'
