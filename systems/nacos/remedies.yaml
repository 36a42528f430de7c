# Nacos has several Raft groups in each server, with SOFAJRaft.

- causes: [partition, one-way-partition, packet-loss, connection-refused]
  title: Open the Raft port between all servers, and give them the same cluster.conf
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: nc -vz PEER_IP 7848
      does: "from each server to every other: check the Raft port, which is the main port minus 1000"
    - run: cat NACOS_HOME/conf/cluster.conf
      does: "on each server: check the server list. It must be identical everywhere, with the current addresses"

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Nacos on MISSING with the existing data and address to restore a quorum
  keep: NACOS_HOME/data of every server
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: nc -vz PEER_IP 7848
      does: "from each server to every other: check the Raft port, which is the main port minus 1000"
    - run: cat NACOS_HOME/conf/cluster.conf
      does: "on each server: check the server list. It must be identical everywhere, with the current addresses"
    - run: tail -n 50 NACOS_HOME/logs/alipay-jraft.log
      does: "on each server: check the members of each Raft group"

- causes: [wrong-peer-address, address-changed, membership-mismatch, no-address, not-a-voter, ghost-voters, member-removed]
  title: Restore the servers' old addresses, which the Raft groups have stored
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: grep conf= NACOS_HOME/logs/alipay-jraft.log | tail -n 5
      does: "on each server: check the addresses in each group's configuration"
    - does: give the machines or pods these addresses again, or stable names, and restart them one at a time

- causes: [wrong-peer-address, not-a-voter, ghost-voters, member-removed]
  title: "Only if the old addresses cannot be restored: recreate the Raft groups from the current server list"
  destroys: persistent instances and service metadata, and also configurations if you use embedded storage
  not_when: the configurations are in the embedded storage and have not been exported. In that case, export them first, or restore the old addresses
  keep: a backup of NACOS_HOME/data from every server, and an export of the configurations
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - does: export the configurations in the console, and stop ALL servers
    - run: mv NACOS_HOME/data/protocol NACOS_HOME/data/protocol.old
      does: "on every server: move the Raft logs aside"
      destroys: data that only the Raft groups held
    - does: start all servers. Ephemeral instances register again automatically

- causes: [node-error-state]
  title: Fix the cause of the first error, then restart Nacos on NODE
  keep: NACOS_HOME/data of every server
  steps:
    - run: grep -m 1 -B 20 'got error' NACOS_HOME/logs/alipay-jraft.log
      does: "on NODE: check the first error and the lines before it"
    - does: restart one server at a time. A Raft group does not leave its error state on its own
