name: k3s
title: k3s
runs: etcd
