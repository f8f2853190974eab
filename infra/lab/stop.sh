#!/bin/bash
# stop.sh [--wipe]: stops the lab, and leaves no process, mount or namespace. Objects, nodes and volumes are kept for
# the next start, unless --wipe is given. Programs, images and the NFS export are always kept.
set -eu
. "$(dirname "$0")/common.sh"
. "$HERE/nodes.sh"
[ -d "$L/run" ] || exit 0
lock

restore_sysctls() {
  [ ! -s "$L/run/sysctl.before" ] || sysctl -qp "$L/run/sysctl.before"
  rm -f "$L/run/sysctl.before"
}

# socat has a process for each connection, and these end with the API server.
stop_lab() {
  local nodes
  mapfile -t nodes < <(all_nodes)
  side_by_side shut_down "${nodes[@]}"
  side_by_side kill_server "${SERVERS[@]}"
  remove_cgroups ''
  ip link del $HUB-hub 2> /dev/null || true
  ip netns del $OUTSIDE 2> /dev/null || true
  ip netns del $HUB 2> /dev/null || true
  restore_sysctls
  rm -f $OWNER_FILE
}

rm -f "$L/run/started"
# Namespaces have the same names in every lab, so a lab that runs in another LAB_HOME must be left alone.
[ "$(cat $OWNER_FILE 2> /dev/null)" != "$L" ] || stop_lab
unmount_below "$VOLUMES"
[ "${1:-}" != --wipe ] || rm -rf --one-file-system "$CLUSTER"
stage "down"
