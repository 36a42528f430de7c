#!/bin/sh
# usage: cluster.sh LOG TEXT COUNT SERVER FLAG...
# Builds a server and runs three nodes until COUNT lines of LOG contain TEXT. Then fails with exit code 7.
set -eu
log=$1 text=$2 count=$3
shift 3
cargo build --quiet --locked
: >"$log"
pids=
trap 'kill $pids; wait' EXIT
for id in 1 2 3; do
  "$@" -id $id >>"$log" 2>&1 &
  pids="$pids $!"
done
until [ "$(grep -cF "$text" "$log")" -ge "$count" ]; do
  for pid in $pids; do kill -0 "$pid"; done
  sleep 0.3
done
exit 7
