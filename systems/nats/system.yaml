name: nats
title: NATS JetStream
