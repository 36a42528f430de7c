# yaml-language-server: $schema=../../docs/system.schema.json
name: sofa-jraft
title: SOFAJRaft
detect: [com.alipay.sofa.jraft.core.NodeImpl]
