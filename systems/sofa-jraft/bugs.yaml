# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: When the leader offers the same snapshot again, the follower drops both requests, so the installation cannot be retried.
  affects: [{from: 1.3.0, fixed: 1.3.8}]
  signature: ['Register DownloadingSnapshot failed: interrupted by retry installling request']
  source: https://github.com/sofastack/sofa-jraft/commit/a1fa8c30a895fc45f39c9661eb383a890ba4b6d8
