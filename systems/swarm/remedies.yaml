# Swarm keeps services running without a quorum; only changes wait.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Docker on MISSING again, with the old /var/lib/docker/swarm; a majority of the managers is enough
  keep: /var/lib/docker/swarm of every manager
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: docker node ls
      does: "on a manager: shows which managers are reachable. Without a quorum it fails; then ask each one with `docker info`"
    - run: journalctl -u docker -n 50
      does: "on each manager that does not answer: shows why"
    - run: systemctl start docker
      does: "on those managers: 2 of 3 are enough. Services go on running meanwhile"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the managers is lost for good: create a new swarm from one remaining manager"
  destroys: the last changes of services, secrets and configs that only the lost managers had
  not_when: "a lost manager can be started again, or another manager still runs: each side would go on with a state of its own"
  keep: a copy of /var/lib/docker/swarm of every manager, and the unlock key if autolock is on
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: cp -a /var/lib/docker/swarm ~/swarm.copy
      does: on every remaining manager. The copy is clean only while Docker is stopped, and that stops the containers of the node
    - run: docker swarm init --force-new-cluster --advertise-addr IP:2377
      does: "on the manager that shall stay: it keeps services, tasks and workers, and forgets the other managers"
      destroys: the membership of the other managers
    - run: docker service ls
      does: shows whether all services are there
    - run: docker node promote NODE_NAME
      does: makes workers managers, until there are 3 or 5

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: can-remove-voter
  title: "If the other managers have a leader: take NODE out of the swarm and join it again"
  destroys: the copy of the state that this manager has
  not_when: the others have no leader
  keep: "the other managers. Do not copy their raft folder: each belongs to one node id"
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: docker node ls
      does: "on another manager: shows the id of the node, and that there is a leader. If it fails, stop here"
    - run: docker node demote NODE_NAME
      does: on another manager
    - run: docker swarm leave
      does: "on NODE: its tasks move to other nodes"
      destroys: its copy of the state
    - run: docker node rm NODE_NAME
      does: on another manager, once the node is down
    - run: docker swarm join-token manager
      does: "on another manager: prints the command that joins NODE again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only manager: copy /var/lib/docker/swarm first, then restore a backup of it"
  destroys: changes since the backup
  not_when: "there is no copy yet. Never run `docker swarm leave --force` here: it deletes all services, secrets and configs"
  keep: the copy of /var/lib/docker/swarm
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: systemctl stop docker
      does: stops Docker, and the containers of this node
    - run: mv /var/lib/docker/swarm /var/lib/docker/swarm.bad
      does: keeps the state as it is
    - run: cp -a BACKUP /var/lib/docker/swarm
      does: puts the backup in its place
    - run: systemctl start docker
      does: starts Docker; unlock the swarm if autolock is on
    - run: docker swarm init --force-new-cluster
      does: so that it does not look for managers of the old swarm
      destroys: changes since the backup

- causes: [tls-failure]
  title: Look at the node's certificate and clock; a node whose certificate has expired joins again
  destroys: the running tasks of that node, which move to others
  not_when: "it is the last manager: leaving would delete the swarm"
  keep: at least a majority of the managers
  source: https://docs.docker.com/engine/swarm/admin_guide/
  steps:
    - run: openssl x509 -in /var/lib/docker/swarm/certificates/swarm-node.crt -noout -dates
      does: "on the node: shows until when its certificate is valid; a machine that was off for three months has an old one"
    - run: docker swarm leave --force
      does: on the node, if the certificate has expired; then join it again
      destroys: its membership and its running tasks

- causes: [sealed]
  title: Unlock the swarm on NODE
  source: https://docs.docker.com/engine/swarm/swarm_manager_locking/
  steps:
    - run: docker swarm unlock-key
      does: "on a manager that is not locked: shows the key"
    - run: docker swarm unlock
      does: "on NODE: asks for the key, and starts the manager"
