# yaml-language-server: $schema=../../docs/system.schema.json
name: kubespray
title: etcd under Kubespray
runs: etcd
detect: ['/etc/ssl/etcd/ssl']
