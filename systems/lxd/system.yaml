name: lxd
title: LXD
