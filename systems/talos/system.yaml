name: talos
title: Talos Linux
runs: etcd
