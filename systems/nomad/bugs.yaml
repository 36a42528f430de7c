# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: A server cannot apply a node drain if the token that requested it has expired, for example when it replays its log after a restart.
  affects: [{from: 1.1.0, fixed: 1.5.17}, {from: 1.6.0, fixed: 1.6.10}, {from: 1.7.0, fixed: 1.7.7}]
  signature: [token did not exist during node drain update, error looking up ACL token from drain update]
  source: https://github.com/hashicorp/nomad/pull/20317
- says: Autopilot also queries the health of servers in other regions, whose certificates have different names.
  affects: [{from: 1.4.0, fixed: 1.4.3}]
  signature: ['error getting server health{}certificate is valid for']
  source: https://github.com/hashicorp/nomad/pull/15290
