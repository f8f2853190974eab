#!/bin/sh
# Starts each command that the agent writes to the named pipe: nutcracker, and HAProxy in front of it if it is needed.
if command -v haproxy > /dev/null; then : > /run/redisinfra/has-haproxy; fi
# Many nodes allow 1,024 open files. Redis, HAProxy and Java raise that limit themselves, but nutcracker doesn't.
# shellcheck disable=SC3045 # dash and BusyBox both know these options
ulimit -Sn "$(ulimit -Hn)"
trap 'trap - TERM; kill 0' TERM
exec 3<> /run/redisinfra/gate
while read -r command <&3; do
    $command 3<&- &
done
