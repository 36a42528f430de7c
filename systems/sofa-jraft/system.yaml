# yaml-language-server: $schema=../../docs/system.schema.json
name: sofa-jraft
title: SOFAJRaft
