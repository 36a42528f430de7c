# yaml-language-server: $schema=../../docs/conditions.schema.json
blocks-not-pulled:
  like: snapshot-not-saved
  effect: blocked
  every: 0
  until: [leader]
  takes: [disk, tls]
  says: "{Node} failed to catch up with a snapshot, for which it must pull blocks from the other orderers."
  step: {says: "Check that {node} can reach the orderer endpoints in the channel configuration, and that they accept its certificate."}
