# yaml-language-server: $schema=../../docs/system.schema.json
name: dledger
title: DLedger
