# yaml-language-server: $schema=../../docs/system.schema.json
name: dqlite
title: dqlite
