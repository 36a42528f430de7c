# yaml-language-server: $schema=../../docs/system.schema.json
name: openraft
title: openraft
library: true
assumed_for: [openraft]
shared_terms: true  # with the default leader ID
show_commits: RUST_LOG=openraft=debug
