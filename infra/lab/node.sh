#!/bin/bash
# node.sh off|on|heal|remove NODE, node.sh cut NODE peers|api|dns|nfs..., node.sh add NODE [ZONE]: what
# `redisinfra lab node` does to a node of the running lab. Repeating an operation changes nothing.
set -eu
. "$(dirname "$0")/common.sh"
. "$HERE/nodes.sh"
operation=$1 node=$2
shift 2
lock

alive kube-apiserver || refuse RI6005 1 "The lab isn't running. Run redisinfra lab up."
[[ $node == node-[a-i] ]] || refuse RI6005 2 "$node is no name for a node. Use one from node-a to node-i."
[[ $operation == add || $operation == remove ]] || node_exists "$node" \
  || refuse RI6005 2 "The lab has no $node. Its nodes are: $(all_nodes | xargs)."

if [[ $operation == add && $# -gt 0 ]]; then
  ! node_exists "$node" || [ "$(zone_of "$node")" = "$1" ] \
    || refuse RI6005 2 "$node already exists in $(zone_of "$node"). Use another name, or remove the node first."
fi

case $operation in
  off)
    power_off "$node"
    stage "$node is off"
    ;;
  add | on)
    node_exists "$node" || create_node "$node" "$@"
    boot "$node"
    is_cut "$node" || wait_until_ready "$node"
    stage "$node is on, in $(zone_of "$node")"
    ;;
  cut)
    alive "$node" || refuse RI6005 1 "$node is off, so it has no link to cut. Run redisinfra lab node on $node."
    for target; do cut_off "$node" "$target"; done
    stage "$node is cut off from: $(cuts_of "$node")"
    ;;
  heal)
    heal "$node"
    stage "$node is not cut off"
    ;;
  remove)
    result="is removed, with the files of its volumes. Their PVs and PVCs remain"
    node_exists "$node" || result="doesn't exist"
    remove_node "$node"
    stage "$node $result"
    ;;
esac
