# shellcheck shell=sh
# Functions to ask other members of the cluster, by which a member that has lost its disk gets back its identity.
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh

# HOST: prints a pod's name without the cluster domain, which the search list in resolv.conf completes. So the names
# resolve even if the declared domain is wrong. Prints addresses unchanged.
short() {
    service=${REDIS_DOMAIN%%.*}
    while read -r word names; do
        case "$word $names,$1" in
            'search '*.svc.*,*."$service".*)
                printf '%s\n' "${1%%.*}.$service"
                return
                ;;
        esac
    done </etc/resolv.conf
    printf '%s\n' "$1"
}

set -f
cr=$(printf '\r')
answers=/tmp/redisinfra-answer
self=$POD_NAME.$REDIS_DOMAIN

# Finds the shard of this member and its other members. The file has a line for each declared member: SHARD HOST.
own=
mates=
while read -r shard host; do
    [ "$host" != "$self" ] || own=$shard
done </etc/redisinfra-set/members
while read -r shard host; do
    [ "$shard" != "$own" ] || [ "$host" = "$self" ] || mates="$mates $host"
done </etc/redisinfra-set/members

# ADDRESS: sets name to the DNS name of the pod with this address in CLUSTER NODES, "ip:port@busport,name". Members that
# also have clients outside of the Kubernetes cluster report another name, which is in the file "external".
name_of() {
    name=${1#*,}
    name=${name%%,*}
    [ "$name" != "$1" ] || name=
    [ -s "$access/external" ] || return 0
    at=${1%%@*}
    at=${at##*:}
    while read -r pod known _ plain secure; do
        case $known:$plain:$secure in
            "$name::" | "$name:$at:"* | "$name:"*":$at")
                name=$pod.$REDIS_DOMAIN
                return 0
                ;;
        esac
    done <"$access/external"
}

# Prints "id:name" for the last known master and replicas of this member's shard, without itself, and with the address
# if there is no name.
known_shard() {
    master=
    while read -r id _ flags of _; do
        case $flags in
            *myself*master*) master=$id ;;
            *myself*) master=$of ;;
        esac
    done </data/nodes.conf
    while read -r id address flags of _; do
        case $flags in *myself*) continue ;; esac
        [ "$id" = "$master" ] || [ "$of" = "$master" ] || continue
        name_of "$address"
        if [ -z "$name" ]; then
            name=${address%%@*}
            name=${name%:*}
        fi
        printf '%s:%s\n' "$id" "$name"
    done </data/nodes.conf
}

# "KEY:HOST ...": asks all these members at once, each with its own process, because some may never answer. Waits for at
# most 5 s. The answer of each member is in $answers.KEY.
ask_all() {
    asked=
    for one in $1; do
        $cli -h "$(short "${one#*:}")" -p 6379 >"$answers.${one%%:*}" 2>/dev/null <<'COMMANDS' &
CLUSTER INFO
CLUSTER NODES
INFO replication
INFO persistence
INFO memory
INFO keyspace
ECHO complete
COMMANDS
        asked="$asked $!"
    done
    ticks=0
    while [ -n "$asked" ] && [ "$ticks" -lt 25 ]; do
        sleep 0.2
        ticks=$((ticks + 1))
        still=
        for one in $asked; do
            if kill -0 "$one" 2>/dev/null; then still="$still $one"; fi
        done
        asked=$still
    done
    for one in $asked; do
        kill "$one" 2>/dev/null
        wait "$one"
    done
}

# FILE: reads the answer of another member. Sets me to the id of this member (the most recently active one, if there are
# several), owner to the member of its shard that has the slots, and epoch.
find_self() {
    me=
    owner=
    epoch=0
    last=0
    while read -r id address _ _ _ pong _ link slots; do
        case $id,$link in
            cluster_current_epoch:*) epoch=${id#*:}; continue ;;
            *,*connected) ;;
            *) continue ;;
        esac
        name_of "$address"
        case "$mates " in
            *" $name "*) [ -z "$slots" ] || owner=$id ;;
        esac
        if [ "$name" = "$self" ] && [ "$pong" -ge "$last" ]; then
            me=$id
            last=$pong
        fi
    done <"$1"
    epoch=${epoch%"$cr"}
    [ -n "$me" ]
}

# FILE: creates nodes.conf from the answer of another member, with the id that this member has in that cluster. A master
# whose slots another member has taken over becomes its replica. Fails if the other member doesn't know this one.
recall() {
    find_self "$1" || return 1
    while read -r id address flags of _ _ config link slots; do
        case $flags,$link in
            *handshake*) continue ;;
            *,*connected) ;;
            *) continue ;;
        esac
        # Slots that are being moved are at the end of the line. They only concern the other member.
        slots=${slots%%\[*}
        flags=${flags#myself,}
        if [ "$id" = "$me" ]; then
            [ -n "$slots" ] || [ "$of" != - ] || of=${owner:--}
            flags=myself,master
            [ "$of" = - ] || flags=myself,slave
        fi
        printf '%s %s %s %s 0 0 %s connected %s\n' "$id" "$address" "$flags" "$of" "$config" "$slots"
    done <"$1" >/data/nodes.conf.new
    printf 'vars currentEpoch %s lastVoteEpoch %s\n' "$epoch" "$epoch" >>/data/nodes.conf.new
    mv /data/nodes.conf.new /data/nodes.conf
}
