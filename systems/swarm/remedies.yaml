# Swarm keeps services running without a quorum; only changes wait.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Docker on MISSING with the existing /var/lib/docker/swarm to restore a quorum
  keep: /var/lib/docker/swarm of every manager
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: docker node ls
      does: "on a manager: check which managers are reachable. Without a quorum this fails; run `docker info` on each one instead"
    - run: journalctl -u docker -n 50
      does: "on each unresponsive manager: check the log for the reason"
    - run: systemctl start docker
      does: "on those managers: start Docker; 2 of 3 are enough. Services keep running in the meantime"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the managers is permanently lost: create a new swarm from one surviving manager"
  destroys: the last changes to services, secrets and configs that only the lost managers had
  not_when: a lost manager can be started again, or another manager is still running, which would cause a split brain
  keep: a backup of /var/lib/docker/swarm from every manager, and the unlock key if autolock is on
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: cp -a /var/lib/docker/swarm ~/swarm.copy
      does: "on every surviving manager: back up the state. The backup is consistent only while Docker is stopped, which stops the node's containers"
    - run: docker swarm init --force-new-cluster --advertise-addr IP:2377
      does: "on the manager that you keep: force a new cluster. It keeps services, tasks and workers, and forgets the other managers"
      destroys: the membership of the other managers
    - run: docker service ls
      does: check whether all services are present
    - run: docker node promote NODE_NAME
      does: promote workers until there are 3 or 5 managers

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: can-remove-voter
  title: "If the other managers have a leader: remove NODE from the swarm and rejoin it"
  destroys: this manager's replica of the state
  not_when: the others have no leader
  keep: the other managers. Do not copy their raft directory, which is tied to one node ID
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: docker node ls
      does: "on another manager: check the node's ID, and that there is a leader. If the command fails, stop here"
    - run: docker node demote NODE_NAME
      does: "on another manager: demote the node"
    - run: docker swarm leave
      does: "on NODE: leave the swarm. Its tasks move to other nodes"
      destroys: its replica of the state
    - run: docker node rm NODE_NAME
      does: "on another manager: remove the node once it is down"
    - run: docker swarm join-token manager
      does: "on another manager: print the command that rejoins NODE"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only manager: copy /var/lib/docker/swarm first, then restore a backup of it"
  destroys: changes since the backup
  not_when: "you have not made a copy yet. Never run `docker swarm leave --force` here: it deletes all services, secrets and configs"
  keep: the copy of /var/lib/docker/swarm
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: systemctl stop docker
      does: stop Docker. This stops the node's containers
    - run: mv /var/lib/docker/swarm /var/lib/docker/swarm.bad
      does: move the state aside
    - run: cp -a BACKUP /var/lib/docker/swarm
      does: restore the backup
    - run: systemctl start docker
      does: start Docker, and unlock the swarm if autolock is on
    - run: docker swarm init --force-new-cluster
      does: force a new cluster, so that it does not look for the old swarm's managers
      destroys: changes since the backup

- causes: [tls-failure]
  title: Check the node's certificate and clock, and rejoin the node if the certificate has expired
  destroys: that node's running tasks, which move to other nodes
  not_when: it is the last manager, since leaving would delete the swarm
  keep: at least a majority of the managers
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: openssl x509 -in /var/lib/docker/swarm/certificates/swarm-node.crt -noout -dates
      does: "on the node: check when its certificate expires. It will have expired on a machine that was off for three months"
    - run: docker swarm leave --force
      does: "on the node: if the certificate has expired, leave the swarm, then join it again"
      destroys: its membership and its running tasks

- causes: [sealed]
  title: Unlock the swarm on NODE
  source: https://docs.docker.com/engine/swarm/swarm_manager_locking/
  steps:
    - run: docker swarm unlock-key
      does: "on an unlocked manager: print the unlock key"
    - run: docker swarm unlock
      does: "on NODE: enter the key to start the manager"
