name: rke2
title: RKE2
runs: etcd
