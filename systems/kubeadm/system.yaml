name: kubeadm
title: etcd under kubeadm
runs: etcd
