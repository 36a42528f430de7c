# yaml-language-server: $schema=../../docs/system.schema.json
name: dqlite
title: dqlite
logging: LIBDQLITE_TRACE=1 prints requests and results.
