name: etcd
title: etcd
