name: microk8s
title: MicroK8s
