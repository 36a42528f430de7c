# yaml-language-server: $schema=../../docs/system.schema.json
name: ccf
title: CCF
