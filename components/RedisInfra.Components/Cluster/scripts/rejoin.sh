#!/bin/sh
# Reconnects this node with members that have lost contact with it. A single moved pod doesn't need this: it knows the
# others and contacts them. But if many pods move at once, none knows the address of another, because Redis stores names
# but never resolves them (redis #15136). This script resolves the stable DNS names of the pods, and CLUSTER MEET
# corrects the address of a known node.
#
# A name may resolve to a wrong pod for a while. Therefore CLUSTER MEET is only sent if the node at that address has the
# expected id and knows this node. So clusters never merge, and a node that was removed while it was unavailable stays
# removed.
set -u
# shellcheck source=members.sh
. /etc/redisinfra/members.sh

run=/run/redisinfra
ask() { $cli -h 127.0.0.1 -p 6379 "$@" 2>/dev/null; }

# Prints "id:name" for each peer that hasn't answered since $1 (seconds). Neither the link state nor the fail flag is
# enough: a link counts as connected while Redis still tries the old address, and a node only counts as failing after
# the node timeout.
lost_peers() {
    ask CLUSTER NODES | while read -r id address flags _ _ pong _ link _; do
        case $flags in
            *myself* | *handshake*) continue ;;
            *fail* | *noaddr*) ;;
            *) [ "$link" != connected ] || [ "$pong" -le "${1}999" ] || continue ;;
        esac
        name_of "$address"
        [ -z "$name" ] || printf '%s:%s\n' "$id" "$name"
    done
}

# Asks lost peers for their ids, each with its own process: names may resolve slowly, and an address without a pod takes
# minutes. Only a few run at a time, because each process needs memory of this container, and no peer is asked twice
# before all others. While nobody answers, for example because names don't resolve, the number decreases.
ask_peers() {
    waiting=
    for peer in $1; do
        case $asked in
            *" $peer "*) ;;
            *) waiting="$waiting $peer" ;;
        esac
    done
    if [ -z "$waiting" ]; then
        asked=' '
        waiting=$1
    fi
    for peer in $waiting; do
        [ "$under_way" -lt "$at_once" ] || return 0
        case $asking in
            *" $peer:"*) continue ;;
        esac
        $cli -h "$(short "${peer#*:}")" -p 6379 CLUSTER NODES >"$run/peer.${peer%%:*}" 2>/dev/null &
        asking="$asking$peer:$!:$((tick + 30)) "
        asked="$asked$peer "
        under_way=$((under_way + 1))
    done
}

# Reads the answers that have arrived since the last call.
hear_peers() {
    still=' '
    under_way=0
    ended=
    for one in $asking; do
        id=${one%%:*}
        rest=${one#*:}
        name=${rest%%:*}
        rest=${rest#*:}
        if ! kill -0 "${rest%%:*}" 2>/dev/null; then
            ended=yes
            [ ! -s "$run/peer.$id" ] || at_once=32
            meet "$id" "$name"
        elif [ "$tick" -lt "${rest#*:}" ]; then
            still="$still$one "
            under_way=$((under_way + 1))
        else
            kill "${rest%%:*}" 2>/dev/null
        fi
    done
    asking=$still
    [ -z "$ended" ] || [ "$at_once" -eq 1 ] || at_once=$((at_once / 2))
}

# Sends CLUSTER MEET to the peer with the id $1 and the name $2, if this peer has answered and knows this node.
meet() {
    me=$(ask CLUSTER MYID)
    ip=
    knows_me=
    while read -r id address flags _; do
        case $id,$flags in
            "$1",*myself*)
                address=${address%%@*}
                ip=${address%:*}
                ;;
            "$me",*handshake*) ;;
            "$me",*) knows_me=yes ;;
        esac
    done <"$run/peer.$1"
    [ -n "$ip" ] || return 0
    if [ -n "$knows_me" ]; then
        ask CLUSTER MEET "$ip" 6379 16379 >/dev/null
    else
        case $strangers in
            *" $1 "*) ;;
            *)
                strangers="$strangers$1 "
                printf '%s does not know this node as a member of its cluster, so they are not connected\n' "$2"
                ;;
        esac
    fi
}

# Prints the address and the id of this replica's master, as this node knows them. Prints nothing for a master.
master_of() {
    nodes=$(ask CLUSTER NODES)
    master=$(printf '%s\n' "$nodes" | while read -r _ _ flags of _; do
        case $flags in
            *myself*slave*) printf '%s\n' "$of" ;;
        esac
    done)
    [ -n "$master" ] || return 0
    printf '%s\n' "$nodes" | while read -r id address _; do
        address=${address%%@*}
        [ "$id" != "$master" ] || printf '%s %s\n' "${address%:*}" "$id"
    done
}

# Redis learns the new address of a master, but a replica still connects to the old one until CLUSTER REPLICATE is sent
# again. Fails while the link to the master is down.
follow_master() {
    replication=$(ask INFO replication)
    case $replication in
        *master_link_status:down*) ;;
        *) return 0 ;;
    esac
    master=$(master_of)
    case $replication in
        *"master_host:${master% *}$cr"*) ;;
        *) [ -z "$master" ] || ask CLUSTER REPLICATE "${master#* }" >/dev/null ;;
    esac
    return 1
}

tick=0
settled=0
since=
asking=' '
asked=' '
under_way=0
at_once=16
strangers=' '
# Runs as long as a peer is missing, even for hours.
while [ "$settled" -lt 5 ]; do
    if [ "$tick" -lt 120 ]; then sleep 1; elif [ "$tick" -lt 150 ]; then sleep 10; else sleep 60; fi
    [ "$(ask PING)" = PONG ] || continue
    tick=$((tick + 1))
    if [ -z "$since" ]; then
        # The next start needs the port that this node reports now.
        ask CLUSTER SAVECONFIG >/dev/null
        since=$(ask TIME)
        since=${since%%[!0-9]*}
        continue
    fi
    hear_peers
    settled=$((settled + 1))
    follow_master || settled=0
    lost=$(lost_peers "$since")
    [ -z "$lost" ] || settled=0
    ask_peers "$lost"
done
