#!/bin/sh
# Writes the settings of this pod into a file in memory, then runs the server. It always starts as a replica without a
# master, which keeps its data, accepts no writes and can't be promoted (priority 0). watch.sh finds its master.
# Until then it has no valid user for replication, and Sentinels may not change its role: they could make it copy a
# master that lacks its data, or promote it because of what they knew about its predecessor.
set -eu
umask 077
# shellcheck source=../../../Redis/scripts/server.sh
. /etc/redisinfra/server.sh

rm -f /run/redisinfra/leaving
{
    printf 'masteruser redisinfra-waiting\n'
    printf 'masterauth %s\n' "$(cat "$access/replica")"
    printf 'replica-announce-ip %s\n' "$POD_NAME.$REDIS_DOMAIN"
    rest=$(common_conf)
    printf '%s\n' "$rest" | while IFS= read -r line; do
        case $line in 'user redisinfra-sentinel '*) line="$line -slaveof" ;; esac
        printf '%s\n' "$line"
    done
} > /run/redisinfra/node.conf
carry_over
rm -f /run/redisinfra/changes
mkfifo /run/redisinfra/changes
sh /etc/redisinfra/watch.sh &
serve "$conf" --replicaof 127.0.0.1 1 --replica-priority 0
