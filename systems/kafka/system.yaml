name: kafka
title: Kafka in KRaft mode
