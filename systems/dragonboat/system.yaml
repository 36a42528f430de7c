# yaml-language-server: $schema=../../docs/system.schema.json
name: dragonboat
title: a program on Dragonboat
library: true
assumed_for: [dragonboat]
