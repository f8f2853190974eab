#!/bin/sh
# Finds the master of this member, and records the master's term in the data. If most Sentinels know a master, they
# decide. If they don't, because all members were unavailable at once, the members compare their data, and the one with
# the newest data makes itself the master. A member that is loading, silent or away may have data: no empty member ever
# becomes the master of one that has.
set -u
# shellcheck source=../set.sh
. /etc/redisinfra/set.sh

waited=0
tick=0
unnamed=0
refused=0
raised=
settled=
user=waiting

say() { printf 'watch: %s\n' "$*"; }

do_here() { $cli -h "$here" -p 6379 "$@" 2>&1; }

note_term() {
    [ "$(do_here SET redisinfra:master "term $1 $self")" = OK ] || return 0
    say "master of term $1"
}

# replica|waiting: whether this member may copy a master. From now on, it obeys the Sentinels: see start.sh.
copy_as() {
    user=$1
    do_here CONFIG SET masteruser "redisinfra-$user" > /dev/null
    [ -n "$raised" ] || do_here ACL SETUSER redisinfra-sentinel +slaveof > /dev/null
}

follow() {
    port=$(replication_port)
    [ "$upstream" != "$1 $port" ] || return 0
    say "is a replica of $1 now: $(do_here REPLICAOF "$1" "$port")"
}

# Records the term of a master in its data. A new master gets a new term.
be_master() {
    waited=0
    if [ "$master" != "$self" ]; then
        hear_sentinels
        if [ "$named" = "$self" ] && [ "$epoch" -gt "$term" ]; then
            note_term "$epoch"
        elif [ -n "$named" ] && [ "$named" != "$self" ] && [ "$unnamed" -lt 15 ]; then
            # The Sentinels have promoted this member, and will name it when their failover is complete.
            unnamed=$((unnamed + 1))
        else
            unnamed=0
            [ "$term" -ge "$epoch" ] || term=$epoch
            note_term $((term + 1))
        fi
        return 0
    fi
    if [ -z "$settled" ] && [ $((tick % 5)) -ne 0 ]; then return 0; fi
    hear_sentinels
    [ $((heard * 2)) -gt "$sentinels" ] && [ "$epoch" -gt "$term" ] || return 0
    if [ "$named" = "$self" ]; then
        note_term "$epoch"
        return 0
    fi
    # Another member became the master while this one was unavailable. decide checks whether it may be copied.
    ask_member "$named" "$named"
    if read_member "$named" && [ "$role" = master ]; then
        upstream=
        copy_as waiting
        follow "$named"
    fi
}

# "DATA TERM WHOLE OFFSET LIVE" of two members: whether the data of the first one is newer.
outranks() {
    # shellcheck disable=SC2086 # a list of numbers
    set -- $1 $2
    for _ in 1 2 3 4 5; do
        [ "$1" -le "$6" ] || return 0
        [ "$1" -ge "$6" ] || return 1
        first=$1
        shift
        set -- "$@" "$first"
    done
    return 1
}

# Finds the member with the newest data. With an append-only file, the master of a term has all data of that term, but
# after a restart the server no longer knows its offset. Without one, the offset decides.
find_best() {
    best=
    best_rank=
    best_live=
    promotable=0
    all=0
    answered=0
    while read -r host; do
        all=$((all + 1))
        read_member "$host" || continue
        answered=$((answered + 1))
        whole=0
        if [ "$data" = 2 ] && [ "$appends" = 1 ]; then
            if [ "$host" = "$named" ] && [ "$epoch" -gt "$term" ]; then
                term=$epoch
                master=$host
            fi
            [ "$master" != "$host" ] || whole=1
        fi
        live=1
        [ "$priority" != 0 ] || live=0
        [ "$host" = "$self" ] || promotable=$((promotable + live))
        rank="$data $term $whole $offset $live"
        if [ -z "$best" ] || outranks "$rank" "$best_rank"; then
            best=$host
            best_rank=$rank
            best_live=$live
        fi
    done < "$set_folder/members"
}

# Makes this member the master, and records the term at once, because members and Sentinels use the master that the data
# names. There are no replicas yet, so this write must not wait for them.
declare_master() {
    say "$self has the newest data ($best_rank) of $answered of $all members and becomes the master"
    read_member "$self" || return 0
    if [ "$master" != "$self" ] || { [ -n "$named" ] && [ "$named" != "$self" ]; }; then
        [ "$term" -ge "$epoch" ] || term=$epoch
        term=$((term + 1))
    fi
    needed=$(do_here CONFIG GET min-replicas-to-write)
    case $needed in *[0-9]) ;; *) return 0 ;; esac
    copy_as replica
    raised=yes
    $cli -h "$here" -p 6379 > /dev/null 2>&1 <<COMMANDS
CONFIG SET replica-priority 100
CONFIG SET min-replicas-to-write 0
REPLICAOF NO ONE
SET redisinfra:master "term $term $self"
CONFIG SET min-replicas-to-write ${needed##*[!0-9]}
COMMANDS
}

hand_over() {
    [ $((tick % 3)) -eq 0 ] || return 0
    while read -r host; do
        said=$(timeout 2 $cli -h "$host" -p 26379 \
            SENTINEL FAILOVER "$MASTER_NAME" 2>&1)
        [ "$said" != OK ] || break
    done < "$set_folder/sentinels"
    say "$best has newer data than $self, and the Sentinels were asked to promote: $said"
}

# ROUNDS MEMBERS: whether the best member is known. After so many rounds, so many answers are enough if it has keys.
is_decided() {
    [ "$answered" -eq "$all" ] || { [ "${best_rank%% *}" = 2 ] && [ "$waited" -ge "$1" ] && [ "$answered" -ge "$2" ]; }
}

# Runs if the Sentinels know a master, but no member is the master.
with_sentinels() {
    case $flags in *failover_in_progress* | *force_failover*) return 0 ;; esac
    if [ "$named" = "$self" ]; then
        is_decided 10 1 || return 0
        if [ "$best" = "$self" ]; then
            # Sentinels give up a master that loads for long. If they can promote nobody, it must return by itself.
            case $flags in *down*) [ "$promotable" -gt 0 ] || by_majority ;; *) declare_master ;; esac
        elif [ "$best_live" = 1 ]; then
            hand_over
        fi
        return 0
    fi
    # If this member can be promoted, the Sentinels do it. They can't promote a member that has just started, or if the
    # master failed before it had reported its replicas to them.
    [ "$best" = "$self" ] || return 0
    if [ "$best_live" = 1 ]; then
        [ "$known" -eq 0 ] || return 0
        case $flags in *down*) ;; *) return 0 ;; esac
    fi
    by_majority
}

by_majority() { if [ "$best" = "$self" ] && is_decided 30 $((all / 2 + 1)); then declare_master; fi; }

# Whether copying the master that was read last would delete data that only this member has: the others chose it while
# this member was unavailable. It may also just not have recorded its term yet. The master that wrote this data may have
# deleted it, and the Sentinels have compared the offsets of replicas that were running.
would_lose_data() {
    [ "$own_data" -gt 0 ] || return 1
    [ "$own_data" -lt "$data" ] || [ "$term" -ge "$own_term" ] || return 0
    [ "$user" = waiting ] && [ "$data" -lt "$own_data" ] && [ "$term $found" != "$own_term $own_master" ]
}

decide() {
    own_upstream=$upstream
    own_term=$term
    own_data=$data
    own_master=$master
    ask_members
    hear_sentinels
    find_master any
    if [ -n "$named" ] && [ "$named" != "$self" ] && read_member "$named" && [ "$role" = master ] \
        && [ "$found_term" -le "$epoch" ]; then
        found=$named
        found_term=$term
    fi
    if [ -n "$found" ] && [ "$found" != "$self" ] && read_member "$found"; then
        upstream=$own_upstream
        if would_lose_data; then
            refused=$((refused + 1))
            [ $((refused % 30)) -ne 0 ] || say "does not copy $found, which is empty or older (term $term, here" \
                "$own_term). To keep the data here, see 'If the newest data was missing' in docs/sentinel-component.md"
            return 0
        fi
        refused=0
        waited=0
        copy_as replica
        if [ -z "$named" ] || [ "$named" = "$found" ] || [ "$found_term" -gt "$epoch" ]; then
            follow "$found"
        fi
        return 0
    fi
    waited=$((waited + 1))
    find_best
    [ $((waited % 10)) -ne 0 ] || say "no master: $answered of $all members, $heard of $sentinels Sentinels." \
        "A member that loads or is away may have data. If it is lost for good, delete its claim and its pod"
    if [ $((heard * 2)) -gt "$sentinels" ]; then with_sentinels; else by_majority; fi
}

# A master with all its replicas, and a connected replica, only wait for a change and don't ask others.
while :; do
    if [ -n "$settled" ]; then await_change; else sleep 1; fi
    tick=$((tick + 1))
    [ ! -e /run/redisinfra/leaving ] || continue
    ask_member "$here" "$self"
    if ! read_member "$self"; then
        settled=
        continue
    fi
    if [ "$role" = master ]; then
        is_noted=
        if [ "$master" = "$self" ] && are_all "$followers"; then is_noted=yes; fi
        be_master
        settled=$is_noted
    elif [ "$link" = up ]; then
        waited=0
        # Only once: a priority of 0 that is set later marks a stopping member and must remain.
        if [ -z "$raised" ]; then
            [ "$priority" != 0 ] || do_here CONFIG SET replica-priority 100 > /dev/null
            raised=yes
        fi
        settled=yes
    else
        settled=
        decide
    fi
done
