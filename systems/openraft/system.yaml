# yaml-language-server: $schema=../../docs/system.schema.json
name: openraft
title: openraft
