# yaml-language-server: $schema=../../docs/system.schema.json
name: kudu
title: Apache Kudu
