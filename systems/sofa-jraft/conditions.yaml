# yaml-language-server: $schema=../../docs/conditions.schema.json
group-not-started:
  like: start-failed
  says: "{Node} cannot start a Raft group."
  step:
    says: Read the quoted line and the errors just before it. Leave the data directory unchanged.
options-refused:
  like: bad-config
  says: "{Node} cannot start a Raft group with the configured address or options."
