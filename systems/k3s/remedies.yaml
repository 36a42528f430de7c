# etcd is a part of the server, which can reset the membership by itself. RKE2 has the same steps.

- causes: [node-down]
  title: Start k3s on NODE again, with the old data
  if: NODE {does|do} not run
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: /var/lib/rancher/k3s/server on NODE
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: journalctl -u k3s -n 50
      does: "on NODE: shows why it ended. If it shows no error, it was killed or the machine went down"
    - run: systemctl start k3s
      does: "on NODE: starts it with its data"
    - run: kubectl get nodes
      does: "shows that it worked: NODE is Ready"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start k3s on MISSING again, with the old data; a majority of the servers is enough
  if: MISSING {does|do} not run
  keep: /var/lib/rancher/k3s/server on every server
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: journalctl -u k3s -n 50
      does: "on MISSING: shows why it ended. If it runs and waits for the others, check ports 2379 and 2380 between the servers"
    - run: systemctl start --no-block k3s
      does: "on MISSING: starts it; it serves once a majority runs"
    - run: kubectl get nodes
      does: shows that it worked

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good or never ran: reset the cluster to NEWEST, then join the others again"
  destroys: the last changes in Kubernetes that only the lost servers had
  not_when: a majority of the servers can still be started with its data
  keep: "the copies of /var/lib/rancher/k3s/server, with the token: snapshots are useless without it"
  versions: "1.19.1 on"
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps: &reset
    - run: systemctl stop k3s
      does: "on REMAINING: none may run during the reset"
    - run: cp -a /var/lib/rancher/k3s/server ~/k3s-server.copy
      does: "on every server: copies the database, the token and the certificates"
    - run: k3s server --cluster-reset
      does: "on NEWEST: makes it the only member, and ends by itself. First take the line `server:` out of /etc/rancher/k3s/config.yaml"
      destroys: the membership of all other servers, and what only they had
    - run: systemctl start k3s
      does: "on NEWEST: starts it. Wait until `kubectl get nodes` answers"
    - each: OTHERS
      run: mv /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.old
      does: "on NODE: moves its old data away, which may not come back"
    - each: OTHERS
      run: systemctl start k3s
      does: "on NODE: joins it. Its config.yaml must name NEWEST (`server: https://HOST:6443`) and have no cluster-init: else it founds a cluster of its own"

- causes: [log-lost, log-corrupt, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: move the data of the odd server away and let it join again"
  destroys: the copy of the data that the odd server has
  not_when: the others do not answer, or the odd server is the one that was just reset
  keep: the data of the servers that answer
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: kubectl get nodes
      does: "on another server: shows that the others have a leader. If it does not answer, stop here"
    - run: systemctl stop k3s
      does: on the odd server
    - run: kubectl delete node ODD
      does: "on another server: takes it off the members too"
    - run: mv /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db.old
      does: "on the odd server only: moves its data away"
    - run: systemctl start k3s
      does: "on the odd server: joins it. Its config.yaml must name another server (`server: https://HOST:6443`) and have no cluster-init: else it founds a cluster of its own"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, there are no peers to copy from: copy its data, then restore the newest snapshot"
  destroys: everything younger than the snapshot
  not_when: other servers have the data
  keep: the copy of /var/lib/rancher/k3s/server, with the token
  versions: "1.19.1 on"
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: systemctl stop k3s
      does: stops it; each further start can damage the data more
    - run: cp -a /var/lib/rancher/k3s/server ~/k3s-server.copy
      does: "on every server: copies the database, the token and the certificates"
    - run: ls -l /var/lib/rancher/k3s/server/db/snapshots
      does: shows the snapshots; one is made every 12 hours unless that was turned off. If there is none, stop here
    - run: k3s server --cluster-reset --cluster-reset-restore-path=SNAPSHOT
      does: restores it, and ends by itself
      destroys: everything younger than the snapshot
    - run: systemctl start k3s
      does: on that server; wait until `kubectl get nodes` answers

- causes: [wrong-peer-address, no-address]
  title: Give NODE its old address back
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: ip -brief address
      does: "on NODE: shows its addresses. The log says which one the cluster expects. If it has that one, name it as node-ip"
    - does: give the machine its old address, or name it as node-ip in /etc/rancher/k3s/config.yaml, and restart the server

- causes: [wrong-peer-address]
  cluster: one-voter
  title: "If the old address is gone: reset the membership of this only server"
  destroys: the old membership, no data
  not_when: there are other servers
  keep: the copy of /var/lib/rancher/k3s/server
  versions: "1.19.1 on"
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: systemctl stop k3s
      does: stops it
    - run: cp -a /var/lib/rancher/k3s/server ~/k3s-server.copy
      does: "on every server: copies the database, the token and the certificates"
    - run: k3s server --cluster-reset
      does: takes the new address, and ends by itself
    - run: systemctl start k3s
      does: on that server; wait until `kubectl get nodes` answers

- causes: [tls-failure]
  title: Renew the certificates of k3s, one server at a time
  not_when: the authority itself has expired
  source: https://docs.k3s.io/cli/certificate
  steps:
    - run: systemctl stop k3s
      does: on one server
    - run: k3s certificate rotate
      does: renews its certificates from the same authority
    - run: systemctl start k3s
      does: on the same server; wait until it is Ready before the next one

- causes: [join-incomplete, learner-stuck]
  title: Bring back or delete the server that does not answer, then let NODE join again
  not_when: "the servers that run have no leader: bring a majority back first"
  keep: /var/lib/rancher/k3s/server on the servers that run
  steps:
    - run: kubectl get nodes -o wide
      does: "on a server that works: shows which servers are not Ready. If all are, check the token and the ports"
    - does: start each of those, or take one that is gone for good out with `kubectl delete node`. Check that the servers reach each other on ports 2379 and 2380
    - run: systemctl restart k3s
      does: "on NODE: tries to join again"

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: reset the cluster to NEWEST, then join the others again"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can have its old addresses back
  keep: the copies of /var/lib/rancher/k3s/server, with the token
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps: *reset

- causes: [ghost-voters]
  title: Start the server that was added, or delete it while a majority runs
  source: https://docs.k3s.io/cli/etcd-snapshot
  steps:
    - run: kubectl get nodes
      does: "on REMAINING: shows the servers that are not Ready. If it does not answer, there is no quorum, and none can be deleted"
    - does: start the missing server, or take it out with `kubectl delete node`
