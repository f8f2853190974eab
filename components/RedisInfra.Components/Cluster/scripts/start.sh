#!/bin/sh
# Writes the settings of this pod (its address and the users) into a file in memory, then runs the server.
set -eu
umask 077
# shellcheck source=../../Redis/scripts/server.sh
. /etc/redisinfra/server.sh

# Whether nodes.conf contains another member. was_master: whether it contains this member as a master with slots.
is_member() {
    [ -f /data/nodes.conf ] || return 1
    while read -r _ _ flags _; do
        case $flags in
            *myself*) ;;
            *master* | *slave*) return 0 ;;
        esac
    done < /data/nodes.conf
    return 1
}

was_master() {
    while read -r _ _ flags _ _ _ _ _ slots; do
        case $flags in
            *myself*master*) [ -z "$slots" ] || return 0 ;;
        esac
    done < /data/nodes.conf
    return 1
}

# Empties the disk of a member that has left the cluster, so that a new member can use the volume.
empty_if_retired() {
    [ -e /run/redisinfra/retired ] && ! was_master || return 0
    rm -rf /data/dump.rdb "$files"
    # With an empty file, Redis starts as a new node.
    : > /data/nodes.conf
}

# Runs a script that may take long. The trap is necessary because process 1 ignores signals without a handler.
run() {
    trap 'exit 0' TERM INT
    sh "$@" &
    wait $!
}

{
    printf 'masteruser redisinfra-replica\n'
    printf 'masterauth %s\n' "$(cat "$access/replica")"
    common_conf
} > /run/redisinfra/node.conf
carry_over

kept=yes
if [ "$appendonly" = no ] && [ "$save" = '""' ]; then kept=no; fi
rm -f /run/redisinfra/empty
# Without persistence, files on the disk are never up to date.
if [ "$kept" = no ] || { [ ! -e "$manifest" ] && [ ! -s /data/dump.rdb ]; }; then
    : > /run/redisinfra/empty
    is_member || run /etc/redisinfra/recall.sh
    if is_member && was_master; then run /etc/redisinfra/yield.sh "$kept"; fi
fi
if is_member; then sh /etc/redisinfra/rejoin.sh & fi
rm -f /run/redisinfra/retired
trap empty_if_retired EXIT
serve "$conf"
