- name: ratis
  title: Apache Ratis
  pack: ratis
  repository: https://github.com/apache/ratis
  version: ratis-3.2.2
  # The server, its transports between peers, and the helpers for its files, pauses and exit. Clients,
  # the streaming of clients' data, metrics, the shell and the examples are left out.
  files: '^ratis-server/src/main/|/grpc/server/|/(NettyRpcService|NettyRpcProxy|AtomicFileOutputStream|ExitUtils|FileUtils|JvmPauseMonitor|LifeCycle|PeerProxyMap)\.java$'
  except: '/GrpcClientProtocolService\.java$'
  calls:
    - begins: '\bLOG\.(?P<level>warn|error)\('
      holes: braces
      prints: >-
        2025-10-20 12:00:00,250 [main] {{upper .Level}} org.apache.ratis.{{dir .Path}}.{{stem .Path}}: {{.Message}}
