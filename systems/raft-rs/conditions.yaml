# yaml-language-server: $schema=../../docs/conditions.schema.json
votes-not-received:
  like: votes-lost
  says: All voters are running and campaigning, but none of them receives a vote request.
  step:
    says: >-
      Check that the loop sends take_persisted_messages(), which holds the vote requests. Then check the peers' addresses, and
      that the receiver calls step().
