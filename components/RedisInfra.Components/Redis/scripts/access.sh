#!/bin/sh
# access.sh [REVISION]: gives the running server the users, ports and certificates that this pod mounts. With REVISION,
# it first waits until the kubelet has written this revision. Exits with 1 if Redis refuses something, and with 2 if the
# server or the kubelet doesn't answer: callers try again.
#
# access.sh check LINES: has the server check the rules of users, which are lines of redis.conf without passwords.
# Changes no user, prints those that Redis refuses, and exits in the same way.
# access.sh try LINES: the same for settings. Another process reads them, so the server doesn't change.
set -uf
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
# shellcheck source=tls.sh
. /etc/redisinfra/tls.sh
run=/run/redisinfra
port=6379
[ -z "${SENTINEL_ID:-}" ] || port=26379
ask() { timeout 5 $cli -e -h 127.0.0.1 -p "$port" "$@" 2>&1; }

# COMMANDS: sends commands, one a line, and prints the errors.
tell() {
    said=$(printf '%s\n' "$1" | timeout 20 $cli -h 127.0.0.1 -p "$port" 2>&1)
    code=$?
    [ "$code" = 0 ] || code=2
    while IFS= read -r line; do
        case $line in
            '' | OK | [0-9]*) continue ;;
            *'Error in ACL SETUSER'* | *'CONFIG SET failed'* | *'Unknown option'*) code=1 ;;
            *) [ "$code" = 1 ] || code=2 ;;
        esac
        printf '%s\n' "$line"
    done <<ANSWERS
$said
ANSWERS
    return "$code"
}

if [ "${1:-}" = check ]; then
    result=0
    while read -r _ name rules; do
        [ -n "$name" ] || continue
        said=$(tell "ACL SETUSER redisinfra-check $rules off") && continue
        result=$?
        printf '%s: %s\n' "$name" "$said"
        [ "$result" = 1 ] || break
    done <<USERS
$2
USERS
    ask ACL DELUSER redisinfra-check > /dev/null
    exit "$result"
fi

# FILE NAME: sets value to that of a setting in this file. Fails if the file doesn't have it.
find_setting() {
    while read -r word value; do [ "$word" != "$2" ] || return 0; done < "$1"
    return 1
}

# VALUE: prints it as one word for CONFIG SET. A value in redis.conf may already be quoted, or be several words.
as_word() {
    case $1 in
        \"* | \'*) printf '%s' "$1" ;;
        *) quote "$1" ;;
    esac
}

# The server's answer to CONFIG GET is a line with the name, and one with the value.
value_in() {
    case $1 in
        *"$newline"*) printf '%s' "${1#*"$newline"}" ;;
    esac
}

if [ "${1:-}" = try ]; then
    result=0
    while read -r name value; do
        [ -n "$name" ] || continue
        # Without a port, it ends after it has read its configuration.
        said=$(printf 'port 0\n%s %s\n' "$name" "$value" | timeout 10 redis-server - 2>&1)
        case $said in *'FATAL CONFIG'*) ;; *) continue ;; esac
        printf '%s %s: %s\n' "$name" "$value" "${said##*"$newline"}"
        result=1
    done <<SETTINGS
$2
SETTINGS
    exit "$result"
fi

await_revision "${1:-}" || exit 2
lock_access

note_revision "$run/access.new"

# The kubelet may write the next revision at any time, so this run uses a copy. With a mix of two revisions, the pod
# could note a port or password that its server doesn't have, and never log in again.
given=$(mounted)
rm -rf "$run/mounted"
cp -R "$given" "$run/mounted" && [ "$given" = "$(mounted)" ] || exit 2
access=$run/mounted

cat "$access/settings" > "$run/settings.new" 2>/dev/null
take_certificates || :
transport_state "$port" > "$run/transport.new"

# NAMES: prints the commands that give the server its users. It has these now.
users() {
    declared=' '
    while read -r _ name rules; do
        declared="$declared$name "
        printf 'ACL SETUSER %s %s\n' "$name" "$rules"
    done < "$access/users"
    for name in $1; do
        case $declared in
            *" $name "*) ;;
            *) printf 'ACL DELUSER %s\n' "$name" ;;
        esac
    done
}

# Prints the commands that change the ports and certificates of a Redis server.
ports() {
    [ "$port" = 6379 ] || return 0
    printf 'CONFIG SET'
    transport "$port" | while read -r word value; do printf ' %s %s' "$word" "$value"; done
    printf '\n'
    if find_setting "$run/transport.new" cluster-announce-bus-port; then
        # Redis 7.0 only tells others its new port after one of these changes.
        printf 'CONFIG SET cluster-announce-bus-port %s\n' 0 "$value"
    fi
}

# Prints the commands for the passwords with which this server logs in to others.
logins() {
    if [ "$port" = 6379 ]; then
        [ ! -e "$access/replica" ] || printf 'CONFIG SET masterauth %s\n' "$(cat "$access/replica")"
        return 0
    fi
    sentinel=$(cat "$access/sentinel")
    # The last one closes connections to other Sentinels.
    case $(ask SENTINEL CONFIG GET sentinel-pass) in *"$sentinel"*) return 0 ;; esac
    printf 'SENTINEL SET %s auth-pass %s\n' "$MASTER_NAME" "$sentinel"
    printf 'SENTINEL CONFIG SET sentinel-pass %s\n' "$sentinel"
}

# NAME: sets value to that of a setting that isn't declared. If redis.conf doesn't have it either, a temporary server
# knows the default of this version.
find_default() {
    ! find_setting /etc/redisinfra/redis.conf "$1" || return 0
    if [ -z "$model" ]; then
        redis-server --port 0 --unixsocket "$run/model.sock" --save '' --dir /tmp --logfile /dev/null &
        model=$!
    fi
    until found=$(redis-cli -s "$run/model.sock" CONFIG GET "$1" 2>/dev/null); do
        kill -0 "$model" 2>/dev/null || return 1
        sleep 0.1
    done
    # There is no answer if this version doesn't know the setting.
    [ -n "$found" ] && value=$(value_in "$found")
}

# Prints the commands for the settings that have changed since they were given to the server.
settings() {
    [ "$port" = 6379 ] && [ -e "$run/settings" ] || return 0
    model=
    while read -r name wanted; do
        if ! find_setting "$run/settings" "$name" || [ "$value" != "$wanted" ]; then
            printf 'CONFIG SET %s %s\n' "$name" "$(as_word "$wanted")"
        fi
    done < "$run/settings.new"
    while read -r name _; do
        if ! find_setting "$run/settings.new" "$name" && find_default "$name"; then
            printf 'CONFIG SET %s %s\n' "$name" "$(as_word "$value")"
        fi
    done < "$run/settings"
    [ -z "$model" ] || kill "$model"
}

names=$(ask ACL USERS) || { printf '%s\n' "$names"; exit 2; }
changes=$(settings)
changing=$(printf '%s\n' "$changes" | while read -r _ _ name _; do printf '%s ' "$name"; done)
# Settings that were changed by hand are only set back by an update, because its preview has named them.
if [ -n "${1:-}" ] && undo=$(sh /etc/redisinfra/drift.sh undo "$changing") && [ -n "$undo" ]; then tell "$undo"; fi
# If this fails half way, the values of these settings are unknown, so the next run sets them again.
given=$(cat "$run/settings" 2>/dev/null)
{ for name in $changing; do printf '%s ?\n' "$name"; done; without "$changing" "$given"; } > "$run/settings"
is_moved=
same "$run/transport" "$run/transport.new" || is_moved=yes
moving=$([ -z "$is_moved" ] || transport "$port" | first_words)
sh /etc/redisinfra/drift.sh hold "$changing $moving" || exit 2
tell "$(users "$names"; logins)$newline$changes$newline$([ -z "$is_moved" ] || ports)" || exit
note_login

# Connects a replica outside of a cluster to the port of its master that servers use now.
follow_port() {
    master=
    while IFS=: read -r key value; do
        case $key in
            master_host) master=${value%"$cr"} ;;
            master_port) [ "${value%"$cr"}" != "$(replication_port)" ] || return 0 ;;
        esac
    done
    [ -z "$master" ] || ask REPLICAOF "$master" "$(replication_port)" > /dev/null
}
if [ -n "$is_moved" ] && [ -e /etc/redisinfra/watch.sh ]; then
    cr=$(printf '\r')
    ask INFO replication > "$run/replication"
    follow_port < "$run/replication"
fi

# Whether this is a replica without a link to its master that doesn't copy data either.
is_cut_off() {
    ask INFO replication > "$run/replication"
    down=
    while IFS=: read -r key value; do
        case $key:$value in
            role:master*) return 1 ;;
            master_link_status:down*) down=yes ;;
            master_sync_in_progress:1*) return 1 ;;
        esac
    done < "$run/replication"
    [ -n "$down" ]
}

# Waits for at most 10 s until a replica has its link again. If it has connected with TLS while its master was about to
# stop using it, neither says anything, and Redis only tries again after repl-timeout, usually 60 s.
# The usual value is kept in a file, so that the next run sets it back if this one fails.
usual=$run/repl-timeout
relink() {
    tries=0
    while [ "$tries" -lt 20 ] && is_cut_off; do
        tries=$((tries + 1))
        if [ "$tries" = 4 ] && found=$(ask CONFIG GET repl-timeout); then
            [ -s "$usual" ] || value_in "$found" > "$usual"
            ask CONFIG SET repl-timeout 1 > /dev/null
        fi
        sleep 0.5
    done
}
if [ -n "$is_moved" ] && [ "$port" = 6379 ]; then relink; fi
if [ -s "$usual" ]; then
    tell "CONFIG SET repl-timeout $(cat "$usual")" || exit
    rm "$usual"
fi
if [ -n "$is_moved" ] && [ "$port" != 6379 ]; then
    # A Sentinel only reads certificates when it starts. start.sh starts it again, and it keeps its identity.
    sentinel=$(cat "$run/sentinel.pid")
    kill "$sentinel"
    while kill -0 "$sentinel" 2>/dev/null; do sleep 0.1; done
    # start.sh looks at the Sentinel when pulse.sh reports a change, but pulse.sh may wait for this script.
    echo restart 1<> "$run/changes"
    tries=0
    until [ "$(ask PING)" = PONG ]; do
        tries=$((tries + 1))
        [ "$tries" -lt 60 ] || { printf 'the Sentinel does not start\n'; exit 2; }
        sleep 0.5
    done
fi
sh /etc/redisinfra/drift.sh note
mv "$run/transport.new" "$run/transport"
mv "$run/settings.new" "$run/settings"
mv "$run/access.new" "$run/access"
