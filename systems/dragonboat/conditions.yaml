# yaml-language-server: $schema=../../docs/conditions.schema.json
other-deployment:
  like: other-cluster
  says: "{Node} drops messages that carry another deployment id than its own."
  step:
    says: Compare NodeHostConfig.DeploymentID on all hosts, and check whether the sender belongs to another system.
