# yaml-language-server: $schema=../../docs/system.schema.json
name: ratis
title: Apache Ratis
