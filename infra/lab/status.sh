#!/bin/bash
# status.sh [--quiet]: shows which servers and nodes of the lab run. Exit code 0: the lab is up, although nodes may be
# off. 1: it isn't. 3: this machine can't run a lab. With --quiet, there is only the exit code 0 or 1.
set -u
. "$(dirname "$0")/common.sh"
. "$HERE/nodes.sh"

running=() missing=()
for name in "${SERVERS[@]}"; do
  if alive "$name"; then running+=("$name"); else missing+=("$name"); fi
done
is_up() { [ "${#missing[@]}" = 0 ] && [ -e "$L/run/started" ]; }

node_state() {
  if ! alive "$1"; then
    echo off
  elif is_cut "$1"; then
    echo "on, cut off from $(cuts_of "$1")"
  else
    echo on
  fi
}

if [ "${1:-}" = --quiet ]; then
  is_up
  exit
fi
"$HERE/check.sh" || exit $?
echo "home       $L"
echo "running    ${running[*]:-none}"
echo "missing    ${missing[*]:-none}"
is_up || exit 1
echo "kubeconfig $L/kubeconfig"
for node in $(all_nodes); do
  echo "$node     $(zone_of "$node"), $(node_address "$node"), $(node_state "$node")"
done
