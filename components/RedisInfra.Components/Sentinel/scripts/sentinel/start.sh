#!/bin/sh
# start.sh PROGRAM: starts a Sentinel whenever the agent has written its configuration. It only reads certificates at
# its start, and the kubelet would wait longer before each restart of the container.
while :; do
    trap - TERM
    read -r _ < /run/redisinfra/gate
    "$1" /run/redisinfra/sentinel.conf --sentinel &
    trap 'kill $!; exit' TERM
    wait
done
