# yaml-language-server: $schema=../../docs/system.schema.json
name: braft
title: braft
