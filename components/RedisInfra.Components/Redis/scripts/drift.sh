#!/bin/sh
# Finds users and settings that somebody has changed in the running server. Redis reports them in another notation than
# the declared one, so they are compared with what it reported after it had read the mounted files.
#   drift.sh              prints "user NAME" or "setting NAME" for each; "unsafe NAME VALUE" if undo skips it
#   drift.sh undo NAMES   prints the commands that set the settings back, except these
#   drift.sh hold NAMES   before these settings change: keeps the right values of others that were changed by hand
#   drift.sh note         afterwards: notes what the server reports now, and the kept values
#   drift.sh start        the same for a server that has just started
set -uf
umask 077
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
noted=/run/redisinfra/noted
ask() { timeout 5 $cli -e -h 127.0.0.1 "$@" 2>/dev/null; }

# Prints "user NAME RULES" for each user, and "NAME VALUE" for each setting.
state() {
    ask ACL LIST || return 1
    [ -z "${SENTINEL_ID:-}" ] || return 0
    settings=$(ask CONFIG GET '*') || return 1
    printf '%s\n\n' "$settings" | while read -r name && read -r value; do
        case $name in
            # Old names, and the password of the default user.
            *slave* | *ziplist* | lua-time-limit | requirepass) ;;
            # Scripts and the provider change these.
            replicaof | replica-priority | min-replicas-* | repl-diskless-sync-delay | proc-title-template) ;;
            cluster-node-timeout | cluster-replica-no-failover | cluster-allow-replica-migration) ;;
            masteruser | primaryuser) [ -n "${MASTER_NAME:-}" ] || printf '%s %s\n' "$name" "$value" ;;
            *) printf '%s %s\n' "$name" "$value" ;;
        esac
    done
}

# NAME VALUE: whether this could evict keys, or leave an old append-only file that the next start would load.
is_unsafe() {
    case "$1 $2" in
        'maxmemory '* | 'maxmemory-policy '*-* | 'appendonly no') return 0 ;;
        *) return 1 ;;
    esac
}

# LINES OTHERS: prints the lines that aren't among the others.
missing() {
    [ -z "$1" ] || [ "$1" = "$2" ] || printf '%s\n' "$1" | while IFS= read -r line; do
        case $newline$2$newline in *"$newline$line$newline"*) ;; *) printf '%s\n' "$line" ;; esac
    done
}

[ "${1:-}" != start ] || lock_access
before=$(cat "$noted" 2>/dev/null || cat "$noted.held" 2>/dev/null)
case ${1:-}$before in hold | undo) exit 0 ;; esac
now=$(state) || exit 2
changed=$(without "user ${2:-}" "$(missing "$before" "$now")")
case ${1:-} in
    undo)
        [ -z "$changed" ] || printf '%s\n' "$changed" | while read -r name value; do
            is_unsafe "$name" "$value" || printf 'CONFIG SET %s %s\n' "$name" "$(quote "$value")"
        done
        ;;
    hold)
        # access.sh always sets these itself.
        without 'masterauth primaryauth' "$changed" > "$noted.held" && rm -f "$noted"
        ;;
    start | note)
        names=$(printf '%s\n' "$changed" | first_words)
        { without "$names" "$now"; printf '%s' "$changed"; } > "$noted.new" && mv "$noted.new" "$noted"
        ;;
    *)
        [ -e "$noted" ] || exit 2
        # Other values aren't printed, because they may be passwords.
        missing "$before" "$now" | while read -r name value _; do
            if [ "$name" = user ]; then
                printf 'user %s\n' "$value"
            elif is_unsafe "$name" "$value"; then
                printf 'unsafe %s %s\n' "$name" "$value"
            else
                printf 'setting %s\n' "$name"
            fi
        done
        missing "$now" "$before" | while read -r name value _; do
            [ "$name" != user ] || printf 'user %s\n' "$value"
        done
        ;;
esac
