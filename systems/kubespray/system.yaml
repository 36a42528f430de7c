name: kubespray
title: etcd under Kubespray
runs: etcd
