# yaml-language-server: $schema=../../docs/conditions.schema.json
group-not-started:
  like: start-failed
  says: "{Node} cannot start a Raft group."
  step:
    says: Read the proof line and the errors just before it. Keep the data directory as it is.
options-refused:
  like: bad-config
  says: "{Node} cannot start a Raft group with the address or the options that the program gives it."
