# yaml-language-server: $schema=../../docs/system.schema.json
name: kubespray
title: etcd under Kubespray
runs: etcd
adopts: [quota-exceeded]  # it installs plain etcd
detect: ['/etc/ssl/etcd/ssl']
