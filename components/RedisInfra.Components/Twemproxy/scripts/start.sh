#!/bin/sh
# Starts each command that the agent writes to the named pipe: nutcracker, and HAProxy in front of it if it is needed.
if command -v haproxy > /dev/null; then : > /run/redisinfra/has-haproxy; fi
trap 'trap - TERM; kill 0' TERM
exec 3<> /run/redisinfra/gate
while read -r command <&3; do
    $command 3<&- &
done
