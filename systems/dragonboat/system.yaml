# yaml-language-server: $schema=../../docs/system.schema.json
name: dragonboat
title: Dragonboat
