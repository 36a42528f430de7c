# yaml-language-server: $schema=../../docs/messages.schema.json
- text: The swarm does not have a leader
  means: This manager cannot reach a majority of the managers, or an election is in progress.
  impact: Management commands fail and tasks are not rescheduled. Running containers keep running.
  step:
    says: Check that a majority of the managers is running and reachable on port 2377. Do not force a new cluster before that.
    run: [docker info]
  cause: quorum-lost
