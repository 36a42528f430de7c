name: etcd-raft
title: a program on go.etcd.io/raft
