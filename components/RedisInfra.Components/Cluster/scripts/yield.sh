#!/bin/sh
# Runs before the restart of a master without data. If it started now, its replicas would copy the empty data set
# (redis.io, "Replication", Safety). So it waits until a replica has taken over, and then becomes its replica, or until
# no replica has data. If no replica is elected, because most masters failed at once, the script makes the replica with
# the most data the master. This is safe, because the old master only starts after this script.
#
# yield.sh OFFSET: the same for a master with a snapshot, which is outdated after a crash. Only replicas count that are
# ahead of this offset and haven't restarted. One that doesn't answer is only waited for as long as an election takes.
set -u
saved=${1:--1}
# shellcheck source=members.sh
. /etc/redisinfra/members.sh

# Sets the state of the replica $1: taken (it is a master now), empty, gone (it has lost its disk), silent (it loads,
# or its answer is incomplete), or its replication offset.
judge() {
    state=silent
    offset=0
    so_far=silent
    while read -r id _ flags _; do
        case $id,$flags in
            "$1",*myself*master*) state=taken ;;
            "$1",*myself*) so_far=empty ;;
            *,*myself* | ERR,command) state=gone ;;
            loading:1*) break ;;
            slave_repl_offset:*)
                offset=${id#*:}
                offset=${offset%"$cr"}
                ;;
            master_link_down_since_seconds:-1*) [ "$saved" -lt 0 ] || offset=0 ;;
            number_of_functions:[1-9]* | db[0-9]*:keys=*) [ "$so_far" = silent ] || so_far=$offset ;;
            complete,) [ "$state" != silent ] || state=$so_far ;;
        esac
    done <"$answers.$1"
}

all=$(known_shard)
waited=0
[ -n "$all" ] || exit 0
while [ "$waited" -lt 240 ]; do
    ask_all "$all"
    waited=$((waited + 1 + ticks / 5))
    silent=
    best=
    most=$saved
    for replica in $all; do
        judge "${replica%%:*}"
        case $state in
            taken)
                recall "$answers.${replica%%:*}"
                exit 0
                ;;
            silent) silent="$silent ${replica#*:}" ;;
            empty | gone) ;;
            *)
                [ "$state" -gt "$most" ] || continue
                most=$state
                best=${replica#*:}
                ;;
        esac
    done
    [ "$saved" -lt 0 ] || [ "$waited" -lt "$REDIS_RESTART_DELAY_SECONDS" ] || silent=
    [ -n "$best$silent" ] || exit 0
    printf 'this master lacks data and waits for a replica to take over:%s%s\n' "${best:+ }$best" "$silent"
    if [ -n "$best" ] && [ "$waited" -ge "$REDIS_RESTART_DELAY_SECONDS" ]; then
        printf 'no replica was elected, so %s takes over now\n' "$best"
        $cli -h "$(short "$best")" -p 6379 CLUSTER FAILOVER TAKEOVER
    fi
    sleep 1
done
# The next start tries again, because an unavailable replica may return with its data.
printf 'a replica that does not answer may have data. If it is lost for good, delete its claim and its pod\n'
exit 1
