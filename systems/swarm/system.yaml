name: swarm
title: Docker Swarm
