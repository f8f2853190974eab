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

# Sets saved to the replication offset of the snapshot that the server would load: -1 if it has no keys, and 0 if it is
# from before the first replica. Only its beginning is read.
read_snapshot() {
    [ "$appendonly" = no ] && head -c 65536 /data/dump.rdb > /tmp/redisinfra-start.rdb || return 1
    report=$(redis-check-rdb /tmp/redisinfra-start.rdb 2>&1) || :
    rm /tmp/redisinfra-start.rdb
    case $report in
        *'looks OK'*'] 0 keys read'*) saved=-1 ;;
        *"repl-offset = '"*) saved=${report#*"repl-offset = '"}; saved=${saved%%\'*} ;;
        *) saved=0 ;;
    esac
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

# Prints the port of the cluster bus that this member didn't report last time; its Service has both. Other members may
# still be connecting to the old pod, which can take minutes. They only start again when the address changes.
other_bus_port() {
    [ ! -f /data/nodes.conf ] || while read -r _ address flags _; do
        case $address,$flags in *@16379,*myself*) echo 16380; return ;; esac
    done < /data/nodes.conf
    echo 16379
}

write_conf() {
    other_bus_port > /run/redisinfra/bus
    printf 'masteruser redisinfra-replica\n'
    printf 'masterauth %s\n' "$(cat "$access/replica")"
    # stop.sh needs this address, and a Service may hide it from the master.
    printf 'replica-announce-ip %s\n' "$POD_IP"
    common_conf
} > /run/redisinfra/node.conf

write_conf
carry_over

kept=yes
if [ "$appendonly" = no ] && [ "$save" = '""' ]; then kept=no; fi
rm -f /run/redisinfra/empty
# Without persistence, files on the disk are never up to date.
if [ "$kept" = no ] || { [ ! -e "$manifest" ] && [ ! -s /data/dump.rdb ]; }; then
    : > /run/redisinfra/empty
    is_member || run /etc/redisinfra/recall.sh
    if is_member && was_master; then run /etc/redisinfra/yield.sh; fi
    # There may be a new nodes.conf now.
    write_conf
elif is_member && was_master && read_snapshot; then
    run /etc/redisinfra/yield.sh "$saved"
    write_conf
fi
if is_member; then sh /etc/redisinfra/rejoin.sh & fi
rm -f /run/redisinfra/retired
trap empty_if_retired EXIT
serve "$conf"
