name: canonical-kubernetes
title: Canonical Kubernetes
