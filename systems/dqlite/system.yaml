# yaml-language-server: $schema=../../docs/system.schema.json
name: dqlite
title: dqlite
detect: ['LIBRAFT ', LIBDQLITE]
logging: LIBDQLITE_TRACE=1 prints requests and results. Where libraft is a separate library, as in 1.11, set LIBRAFT_TRACE=1.
probes:
  - run: timeout 5 dqlite -s HOST:PORT DATABASE .leader
    shows: the address of the leader
    where: any running member
    takes: 5 s at most
    decides: [no-leader, quorum-lost]
    heed: it waits while there is no leader. With TLS, add -c CERT and -k KEY
