# Nacos has several Raft groups in each server, with SOFAJRaft.

- causes: [partition, one-way-partition, packet-loss, connection-refused]
  title: Open the Raft port between all servers, and make their cluster.conf the same
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: nc -vz PEER_IP 7848
      does: "from each server to each other: the Raft port is the main port minus 1000"
    - run: cat NACOS_HOME/conf/cluster.conf
      does: "on each server: the list must be the same, with the addresses that the servers have today"

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Nacos on MISSING again, with the old data and address; a majority of the servers is enough
  keep: NACOS_HOME/data of every server
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: nc -vz PEER_IP 7848
      does: "from each server to each other: the Raft port is the main port minus 1000"
    - run: cat NACOS_HOME/conf/cluster.conf
      does: "on each server: the list must be the same, with the addresses that the servers have today"
    - run: tail -n 50 NACOS_HOME/logs/alipay-jraft.log
      does: "on each server: names the members that each group counts"

- causes: [wrong-peer-address, address-changed, membership-mismatch, no-address, not-a-voter, ghost-voters, member-removed]
  title: "Give the servers their old addresses back: the Raft groups remember them"
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - run: grep conf= NACOS_HOME/logs/alipay-jraft.log | tail -n 5
      does: "on each server: shows the addresses that the groups count"
    - does: give the machines or pods these addresses again, or stable names, and restart them one by one

- causes: [wrong-peer-address, not-a-voter, ghost-voters, member-removed]
  title: "Only if the old addresses are gone for good: let the groups form again from the current list"
  destroys: persistent instances and service metadata; with embedded storage also configurations
  not_when: the configurations are in the embedded storage and were not exported
  keep: a copy of NACOS_HOME/data of every server, and an export of the configurations
  source: https://nacos.io/en/docs/latest/guide/admin/cluster-mode-quick-start/
  steps:
    - does: export the configurations in the console, and stop ALL servers
    - run: mv NACOS_HOME/data/protocol NACOS_HOME/data/protocol.old
      does: "on every server: moves the groups' logs away"
      destroys: what only the Raft groups held
    - does: start all servers; ephemeral instances register by themselves

- causes: [node-error-state]
  title: Remove the cause of the first error, then restart Nacos on NODE
  keep: NACOS_HOME/data of every server
  steps:
    - run: grep -m 1 -B 20 'got error' NACOS_HOME/logs/alipay-jraft.log
      does: "on NODE: shows the first error and what came before it"
    - does: restart one server at a time. A Raft group does not leave its error state by itself
