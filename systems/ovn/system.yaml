name: ovn
title: OVN and ovsdb-server
