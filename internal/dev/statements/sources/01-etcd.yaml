- name: etcd
  title: etcd
  pack: etcd
  repository: https://github.com/etcd-io/etcd
  version: v3.6.14
  files: &server '^server/(embed|etcdmain|etcdserver|storage|config|verify)/.*\.go$|^client/pkg/(transport|fileutil)/.*\.go$|^pkg/netutil/.*\.go$'
  # The proxies are not members.
  except: &proxies 'etcdmain/(grpc_proxy|gateway)\.go$'
  calls: &zap
    - begins: '(?:\blg|[lL]ogger(?:\(\))?)\.(?P<level>Warn|Error|Fatal|Panic)\('
      holes: none
      prints: >-
        {"level":"{{.Level}}","ts":"2025-10-20T12:00:00.250Z","caller":"{{dir .Path}}/{{base .Path}}:{{.Line}}","msg":{{json .Message}}{{range .Fields}},{{json .Key}}:{{json .Value}}{{end}}}
- name: etcd-3.5
  title: etcd 3.5
  pack: etcd
  repository: https://github.com/etcd-io/etcd
  version: v3.5.33
  files: '^server/(embed|etcdmain|etcdserver|wal|mvcc|config|verify)/.*\.go$|^client/pkg/(transport|fileutil)/.*\.go$|^pkg/netutil/.*\.go$'
  # The handlers of the v2 API are a client protocol that 3.6 no longer has.
  except: 'etcdmain/(grpc_proxy|gateway)\.go$|/api/(v2http|v2auth|v2v3)/'
  calls: *zap
- name: etcd-3.7
  title: etcd 3.7
  pack: etcd
  repository: https://github.com/etcd-io/etcd
  version: v3.7.1
  files: *server
  except: *proxies
  calls: *zap
- name: etcd-raft
  title: etcd's raft library
  pack: etcd-raft
  repository: https://github.com/etcd-io/raft
  version: v3.6.0
  # All of the library, without its test harness.
  files: '\.go$'
  except: '^rafttest/'
  calls:
    - begins: '[lL]ogger(?:\(\))?\.(?P<level>Warning|Error|Fatal|Panic)f?\('
      holes: printf
      prints: >-
        {"level":"{{.Level}}","ts":"2025-10-20T12:00:00.250Z","logger":"raft","caller":"v3@v3.6.0/{{base .Path}}:{{.Line}}","msg":{{json .Message}}}
# Programs around etcd. k3s and Bitnami's scripts have rules but no entry: they were read file by file, without a checkout.
# RKE2 uses the code of k3s for etcd; its own warnings are about pods and the kubelet.
- name: apiserver
  title: Kubernetes API server
  pack: etcd
  repository: https://github.com/kubernetes/apiserver
  version: v0.36.3
  # Its client of etcd, without the adapter that passes on the lines of etcd's own client.
  files: '^pkg/storage/(etcd3|storagebackend)/.*\.go$'
  except: '/logger\.go$|/testing/|/testserver/'
  calls: &klog
    - begins: '\bklog\.(?P<level>Warning|Error|Fatal)f?\('
      holes: printf
      prints: '{{slice (upper .Level) 0 1}}1020 12:00:00.250000       1 {{base .Path}}:{{.Line}}] {{.Message}}'
    - begins: '\bklog\.ErrorS\('
      holes: none
      prints: 'E1020 12:00:00.250000       1 {{base .Path}}:{{.Line}}] {{json .Message}} err="unexpected EOF"'
- name: kubeadm
  title: kubeadm
  pack: etcd
  repository: https://github.com/kubernetes/kubernetes
  version: v1.36.3
  # kubeadm returns most failures as errors, which are no log statements.
  files: '^cmd/kubeadm/.*etcd.*\.go$'
  calls: *klog
- name: openshift
  title: OpenShift's etcd operator
  pack: etcd
  repository: https://github.com/openshift/cluster-etcd-operator
  version: b4786ae33ca2
  # Members, their health, defragmentation and the readiness probe. Left out are backups, certificates, the rendering of manifests,
  # and Pacemaker for clusters of two nodes.
  files: '^pkg/(etcdcli|cmd/readyz|operator/(bootstrapteardown|clustermember\w*|etcdmemberscontroller|etcdendpointscontroller|defragcontroller|metriccontroller))/.*\.go$'
  calls: *klog
- name: talos
  title: Talos Linux
  pack: etcd
  repository: https://github.com/siderolabs/talos
  version: v1.13.9
  # Its service for etcd logs without levels, so all of those lines count.
  files: 'etcd.*\.go$'
  calls:
    - begins: '\blog\.Printf\('
      holes: printf
      prints: '10.0.0.1: user: warning: [2025-10-20T12:00:00.250000000Z]: [talos] {{.Message}}'
