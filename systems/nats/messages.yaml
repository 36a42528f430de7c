# yaml-language-server: $schema=../../docs/messages.schema.json
- text: JetStream system temporarily unavailable
  means: The JetStream meta group has no leader, or the stream or consumer that the request is for has none.
  impact: JetStream API requests fail until a leader is elected. Core NATS messaging is not affected.
  step:
    says: Check that a majority of the JetStream servers is running and connected. Servers that were shut down but not removed still count.
    run: [nats server report jetstream]
  cause: quorum-lost
- text: no suitable peers for placement
  means: Too few servers are online, match the placement tags and have enough storage for the requested number of replicas.
  impact: The stream is not created, scaled or moved. Other streams are not affected.
  step:
    says: Compare the stream's replicas, tags and size limit with the available servers.
    run: [nats server report jetstream]
