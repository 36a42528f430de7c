# yaml-language-server: $schema=../../docs/system.schema.json
name: nuraft
title: NuRaft
