# ClickHouse's fork of NuRaft, which has no current tags. Keeper's own code (src/Coordination
# in ClickHouse) is not measured: its rules come from single files of that repository.
- name: nuraft
  title: NuRaft of ClickHouse Keeper
  pack: nuraft
  repository: https://github.com/ClickHouse/NuRaft
  version: b053451
  files: '^src/.*\.[ch]xx$'
  calls:
    - begins: '\bp_(?P<level>wn|er|ft)\('
      holes: printf
      prints: >-
        2025.10.20 12:00:00.250000 [ 60 ] {} <{{if eq .Level "warn"}}Warning{{else if eq .Level "error"}}Error{{else}}Fatal{{end}}> RaftInstance: {{.Message}}
