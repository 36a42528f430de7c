# yaml-language-server: $schema=../../docs/system.schema.json
name: atomix
title: Atomix
