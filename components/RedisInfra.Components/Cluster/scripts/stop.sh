#!/bin/sh
# stop.sh SECONDS: runs before the pod stops. A master hands over to its most up-to-date replica, and tries this for at
# most SECONDS. With CLUSTER FAILOVER, the master pauses writes until that replica has all of them. So no acknowledged
# write is lost, and clients don't wait for a timeout.
set -u
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
cr=$(printf '\r')
left=/tmp/redisinfra-leaving.$$
: >"$left"
trap 'rm -f "$left"' EXIT

# A member that has left the cluster has this timeout. start.sh empties its disk when the server has ended.
retired=1000000000
case $($cli -h 127.0.0.1 -p 6379 CONFIG GET cluster-node-timeout 2>/dev/null) in
    *"$retired") : > /run/redisinfra/retired; exit 0 ;;
esac

# Marks this server as stopping, so that other members don't hand over to it. If a whole shard stops, there is no
# handover. The setting isn't written to the configuration, so it is gone after a restart.
$cli -h 127.0.0.1 -p 6379 CONFIG SET cluster-replica-no-failover yes >/dev/null 2>&1

# Reads the role, and the address of the online replica with the highest offset that isn't stopping.
look() {
    role=
    ip=
    port=
    best=-1
    leaving=" $(while read -r gone; do printf '%s ' "$gone"; done <"$left")"
    info=$($cli -h 127.0.0.1 -p 6379 INFO replication 2>/dev/null) || return 1
    while IFS=: read -r key value; do
        value=${value%"$cr"}
        case $key,$value in
            role,*) role=$value ;;
            slave[0-9]*,*state=online*)
                offset=${value#*offset=}
                offset=${offset%%,*}
                host=${value#*ip=}
                host=${host%%,*}
                at=${value#*port=}
                at=${at%%,*}
                case $leaving in
                    *" $host:$at "*) continue ;;
                esac
                [ "$offset" -gt "$best" ] || continue
                best=$offset
                ip=$host
                port=$at
                ;;
        esac
    done <<INFO
$info
INFO
}

# Runs in the background, because a replica that has just lost its connection doesn't answer for a long time.
hand_over() {
    case $($cli -h "$1" -p "$2" CONFIG GET cluster-replica-no-failover cluster-node-timeout 2>/dev/null) in
        *yes* | *"$retired"*) printf '%s\n' "$1:$2" >>"$left" ;;
        *) $cli -h "$1" -p "$2" CLUSTER FAILOVER >/dev/null 2>&1 ;;
    esac
}

# A replica doesn't know which slots are being moved, so clients wouldn't find the keys that have moved already. This
# note asks RedisInfra to open no more slots here. Waits until none was open for a second, for at most SECONDS.
await_closed_slots() {
    $cli -h 127.0.0.1 -p 6379 CONFIG SET proc-title-template '{title} {listen-addr} redisinfra:stopping' >/dev/null 2>&1
    closed=0
    tries=0
    while [ "$closed" -lt 2 ] && [ "$tries" -lt $((2 * $1)) ]; do
        sleep 0.5
        tries=$((tries + 1))
        case $($cli -h 127.0.0.1 -p 6379 CLUSTER NODES 2>/dev/null) in
            *'->-'* | *'-<-'*) closed=0 ;;
            *) closed=$((closed + 1)) ;;
        esac
    done
}

look && [ "$role" = master ] || exit 0
await_closed_slots "$1"
second=0
asked=
while [ "$second" -lt "$1" ]; do
    look || exit 0
    [ "$role" = master ] && [ -n "$ip" ] || exit 0
    # Repeated every 5 s, because the first replica may have lost its connection.
    if [ $((second % 5)) -eq 0 ] || [ "$asked" != "$ip:$port" ]; then
        asked=$ip:$port
        hand_over "$ip" "$port" >/dev/null 2>&1 &
    fi
    sleep 1
    second=$((second + 1))
done
