name: rabbitmq
title: RabbitMQ
