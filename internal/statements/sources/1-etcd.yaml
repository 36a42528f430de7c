- name: etcd
  title: etcd
  pack: etcd
  repository: https://github.com/etcd-io/etcd
  version: v3.6.14
  files: '^server/(embed|etcdmain|etcdserver|storage|config|verify)/.*\.go$|^client/pkg/(transport|fileutil)/.*\.go$|^pkg/netutil/.*\.go$'
  # The proxies are not members.
  except: 'etcdmain/(grpc_proxy|gateway)\.go$'
  calls:
    - begins: '(?:\blg|[lL]ogger(?:\(\))?)\.(?P<level>Warn|Error|Fatal|Panic)\('
      holes: none
      prints: >-
        {"level":"{{.Level}}","ts":"2025-10-20T12:00:00.250Z","caller":"{{dir .Path}}/{{base .Path}}:{{.Line}}","msg":{{json .Message}}{{range .Fields}},{{json .Key}}:{{json .Value}}{{end}}}
