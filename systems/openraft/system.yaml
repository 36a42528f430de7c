# yaml-language-server: $schema=../../docs/system.schema.json
name: openraft
title: openraft
assumed_for: [openraft]
shared_terms: true  # with the default leader ID
