# yaml-language-server: $schema=../../docs/system.schema.json
name: nebula
title: NebulaGraph
