name: consul
title: Consul
