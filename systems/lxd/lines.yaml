# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  start-error: &start-error
    - {if: {event.text: '{}not enough space to allocate{}'}, trouble: disk_full, what: storage}
    - {if: {event.text: "{}couldn't lock the raft directory{}"}, trouble: file_locked}
    - {if: {event.text: ['{}load open segment{}', '{}unexpected closed segment{}', '{}is behind last snapshot{}']}, trouble: corrupted, what: storage}
    - {if: {event.text: '{}raft_start(): {}'}, what: storage}
    - {if: {event.text: ['{}version is behind{}', '{}is behind another member{}']}, raises: wrong-version}
    - {if: {event.text: ['{}no available dqlite leader{}', '{}did not self-elect{}']}, raises: lxd/start-without-leader}
    - {if: {event.text: ['{}dqlite{}', '{}global database{}']}}
    - {if: {message: '{}dqlite{}'}}
    - {skip: true}

dialects:
  # The lines of dqlite's Go client, which LXD and MicroK8s pass on, are in ../common/lines.yaml.
  - name: LXD
    doc: what LXD, and other programs on dqlite's Go package, log about their database and about the other members.
    family: Raft
    keys: {err: err, error: err}
    rules:
      - text: Failed to start the daemon
        sign: died
        what: start
        read: {message: '{}: {err}'}
        cases: *start-error
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=error msg="Failed to start the daemon" err="Failed to start dqlite server: raft_start(): io: load open segment open-3: unexpected format version 7"'
            means: 'symptom Text:"Failed to start dqlite server: raft_start(): io: load open segment open-3: unexpected format version 7" Symptom:died corrupted What:storage'
      - text: Failed starting daemon
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=error msg="Failed starting daemon" err="Failed initializing global database: no available dqlite leader server found"'
            means: 'symptom Text:"Failed initializing global database: no available dqlite leader server found" Symptom:died unclear What:start Condition:lxd/start-without-leader'
      - text: 'Error: Failed {} dqlite server: {err}'
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: 'Error: Failed to start dqlite server: couldn''t lock the raft directory'
            means: 'symptom Text:"couldn''t lock the raft directory" Symptom:died file_locked What:start'
      - text: '{}address "{}" in info.yaml does not match'
        sign: died
        what: start
        raises: address-changed
        quote: true
        samples:
          - line: 'Error: address "10.7.0.4:9000" in info.yaml does not match "10.7.0.14:9000"'
            means: 'symptom Text:"Error: address \"10.7.0.4:9000\" in info.yaml does not match \"10.7.0.14:9000\"" Symptom:died What:start Condition:address-changed'
      # The first attempts are logged at the level debug.
      - text: Failed connecting to global database
        sign: no_leader
        what: database
        keys: {attempt: count}
        applies: {attempt: '{:int}'}
        cases: [{if: {level: [warn, error]}, raises: lxd/waits-for-leader}]
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=error msg="Failed connecting to global database" attempt=25 err="failed to create dqlite connection: no available dqlite leader server found"'
            means: 'symptom Count:25 Text:"failed to create dqlite connection: no available dqlite leader server found" Symptom:no_leader unclear What:database Condition:lxd/waits-for-leader'
      - text: Connected to global database
        sign: noise
        raises: leader
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=info msg="Connected to global database"'
            means: 'symptom Symptom:noise Condition:leader'
      - text: Initialized global database
        sign: noise
        raises: leader
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=info msg="Initialized global database"'
            means: 'symptom Symptom:noise Condition:leader'
      - text: 'Wait for other cluster {} their versions, cluster not started yet'
        sign: peer_refuses
        trouble: version_mismatch
        raises: lxd/waits-for-upgrade
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=warning msg="Wait for other cluster members to align their versions, cluster not started yet"'
            means: 'symptom Symptom:peer_refuses version_mismatch Condition:lxd/waits-for-upgrade'
      - text: Time skew detected between leader and local
        sign: clock_skew
        raises: lxd/clock-differs
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=warning msg="Time skew detected between leader and local" leaderTime="2025-02-11 08:13:40 +0000 UTC" localTime="2025-02-11 08:14:02 +0000 UTC"'
            means: 'symptom Symptom:clock_skew Condition:lxd/clock-differs'
      - text: Time skew resolved
        sign: noise
        raises: alarm-off
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=warning msg="Time skew resolved"'
            means: 'symptom Symptom:noise Condition:alarm-off'
      - text: Transaction timed out. Retrying once
        sign: request_failed
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=warning msg="Transaction timed out. Retrying once" err="context deadline exceeded" member=2'
            means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out'
      - text: Dqlite proxy failed
        sign: noise
        raises: link-broke
        samples:
          - line: 'time="2025-02-11T08:14:02Z" level=warning msg="Dqlite proxy failed" err="first: remote -> local: read: connection reset by peer" name=dqlite'
            means: 'symptom Text:"first: remote -> local: read: connection reset by peer" Symptom:noise reset Condition:link-broke'
