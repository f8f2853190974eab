#!/bin/sh
# Runs a Sentinel as a child process. Its configuration is written at each start, from the answers of the other
# Sentinels and the members, so that a Sentinel that was unavailable doesn't monitor an old master. It keeps its
# identity (myid), so that the others don't count it twice.
set -eu
umask 077
# shellcheck source=../set.sh
. /etc/redisinfra/set.sh
# shellcheck source=../../../Redis/scripts/tls.sh
. /etc/redisinfra/tls.sh
run=/run/redisinfra

rm -f "$run/changes"
mkfifo "$run/changes"
# Needed to ask the others.
take_certificates || :
child=
stopping=
trap 'stopping=yes; [ -z "$child" ] || kill "$child" 2>/dev/null || :' TERM INT

# Fails if no member or Sentinel knows a master.
look_for_master() {
    hear_sentinels
    ask_members
    find_master noted
    if [ -n "$found" ] && [ "$found_term" -ge "$epoch" ]; then
        named=$found
        epoch=$found_term
    fi
    [ -n "$named" ]
}

# shellcheck disable=SC2154 # common.sh sets access
write_configuration() {
    # The epoch of its last vote, from an earlier container of this pod. A new pod doesn't know it, and therefore
    # doesn't vote in the current epoch, in case of a running election.
    voted=$((epoch + 1))
    seen=$epoch
    if [ -e "$run/sentinel.conf" ]; then
        while read -r word what value rest; do
            case "$word $what" in
                'sentinel current-epoch') [ "$value" -le "$seen" ] || seen=$value ;;
                'sentinel leader-epoch') [ "$rest" -le "$voted" ] || voted=$rest ;;
            esac
        done < "$run/sentinel.conf"
    fi
    while read -r line; do
        case $line in
            'sentinel monitor '*)
                printf 'sentinel monitor %s %s %s %s\n' \
                    "$MASTER_NAME" "$named" "$(replication_port)" "${line##* }"
                printf 'sentinel auth-user %s redisinfra-sentinel\n' "$MASTER_NAME"
                printf 'sentinel auth-pass %s %s\n' "$MASTER_NAME" "$(cat "$access/sentinel")"
                ;;
            *) printf '%s\n' "$line" ;;
        esac
    done < /etc/redisinfra/sentinel.conf > "$run/sentinel.conf.new"
    {
        printf 'sentinel config-epoch %s %s\n' "$MASTER_NAME" "$epoch"
        printf 'sentinel leader-epoch %s %s\n' "$MASTER_NAME" "$voted"
        printf 'sentinel current-epoch %s\n' "$seen"
        printf 'sentinel myid %s%08x\n' "$SENTINEL_ID" "${POD_NAME##*[!0-9]}"
        printf 'sentinel announce-ip %s\n' "$self"
        printf 'sentinel sentinel-user redisinfra-sentinel\n'
        printf 'sentinel sentinel-pass %s\n' "$(cat "$access/sentinel")"
        note_revision "$run/access"
        take_certificates || :
        transport_state 26379 > "$run/transport"
        note_login
        transport 26379
        cat "$access/users"
    } >> "$run/sentinel.conf.new"
    mv "$run/sentinel.conf.new" "$run/sentinel.conf"
}

# Whether this Sentinel is outdated: the members have chosen a new master without it.
is_behind() {
    found=
    named=
    epoch=0
    heard=0
    timeout 2 $cli -h "$here" -p 26379 SENTINEL MASTER "$MASTER_NAME" \
        > "$answers/own" 2>/dev/null || return 1
    hear "$answers/own"
    [ -n "$named" ] || return 1
    ask_members
    find_master noted
    [ -n "$found" ] && [ "$found_term" -gt "$epoch" ]
}

# Runs a command in the background, because a signal interrupts wait, but not a command.
pause() { "$@" & wait $! || :; }

tries=0
while [ -z "$stopping" ]; do
    if ! look_for_master; then
        [ $((tries % 10)) -ne 0 ] || printf 'no master is known yet\n'
        tries=$((tries + 1))
        pause sleep 1
        continue
    fi
    printf 'monitors %s (epoch %s)\n' "$named" "$epoch"
    write_configuration
    redis-server "$run/sentinel.conf" --sentinel &
    child=$!
    printf '%s\n' "$child" > "$run/sentinel.pid"
    sh /etc/redisinfra/pulse.sh "$child" 26379 sentinel &
    behind=0
    settled=
    while [ -z "$stopping" ] && kill -0 "$child" 2>/dev/null && [ "$behind" -lt 3 ]; do
        if [ -n "$settled" ]; then pause await_change; else pause sleep 3; fi
        if is_behind; then behind=$((behind + 1)); else behind=0; fi
        settled=
        if [ -n "$found" ] && [ "$found" = "$named" ] && are_all "$found_followers"; then settled=yes; fi
    done
    [ "$behind" -lt 3 ] || printf 'outdated: %s is the master of term %s\n' "$found" "$found_term"
    kill "$child" 2>/dev/null || :
    while kill -0 "$child" 2>/dev/null; do wait "$child" 2>/dev/null || :; done
    child=
    [ -n "$stopping" ] || pause sleep 1
done
