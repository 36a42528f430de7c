name: openshift
title: OpenShift
runs: etcd
