name: redisraft
title: RedisRaft
