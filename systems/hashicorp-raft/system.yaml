name: hashicorp-raft
title: a program on hashicorp/raft
