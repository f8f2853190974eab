#!/bin/sh
# Runs before the start of a member without data that isn't in a cluster. The member is either new, or it has lost its
# disk. If it has lost its disk, the others still know it by its name: then it gets back its identity and copies its
# shard. It is only new if all members of its shard have answered that they don't know it. Until then it isn't ready,
# because an update or a node drain would otherwise continue with the next pod, which may be the last one with the data.
set -u
# shellcheck source=members.sh
. /etc/redisinfra/members.sh

# Chooses the members to ask: all members of the shard including this one, because its name must resolve to this pod,
# and each time ten others.
choose() {
    chosen=
    for host in $self $mates; do chosen="$chosen $host:$host"; done
    number=0
    while read -r shard host; do
        [ "$shard" != "$own" ] || continue
        [ $((number / 10)) -ne "$turn" ] || chosen="$chosen $host:$host"
        number=$((number + 1))
    done </etc/redisinfra-set/members
    turn=$((turn + 1))
    [ $((turn * 10)) -lt "$number" ] || turn=0
}

# FILE: whether it contains an answer from a member that is in a cluster, or that also runs this script.
is_answer() {
    while read -r line; do
        case $line in
            cluster_known_nodes:* | 'ERR unknown command'*) return 0 ;;
        esac
    done <"$1"
    return 1
}

# A temporary server that answers meanwhile. It knows no cluster and has no keys. It is a replica of a master that
# doesn't exist, so that replicas that look for their master at this address don't copy it. Without PING they retry only
# once per second.
redis-server /run/redisinfra/node.conf --bind '*' '-::*' --rename-command CLUSTER '' --rename-command PING '' \
    --replicaof 127.0.0.1 1 --replica-serve-stale-data no --save '' --appendonly no --dir /tmp \
    --logfile /dev/null &
server=$!
turn=0
said=
found=
silent=$self
while [ -z "$found" ] && [ -n "$silent" ]; do
    sleep 1
    kill -0 "$server" || exit 1
    choose
    ask_all "$chosen"
    silent=
    for host in $self $mates; do is_answer "$answers.$host" || silent="$silent $host"; done
    for one in $chosen; do
        [ -n "$found" ] || ! recall "$answers.${one#*:}" || found=${one#*:}
    done
    if [ "$silent" != "$said" ] && [ -z "$found" ]; then
        printf 'this member is new or has lost its disk. No answer from%s\n' "$silent"
        said=$silent
    fi
done
[ -z "$found" ] || printf 'this member has lost its disk: %s knows it as %s\n' "$found" "$me"
kill "$server"
wait "$server"
exit 0
