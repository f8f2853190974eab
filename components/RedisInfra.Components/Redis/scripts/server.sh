# shellcheck shell=sh
# Functions for the start.sh of every Redis server, which writes /run/redisinfra/node.conf, then calls carry_over and
# serve.
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
# shellcheck source=tls.sh
. /etc/redisinfra/tls.sh

conf=/etc/redisinfra/redis.conf

# Prints the last part of node.conf. carry_over needs the modules, because the data can contain their types. The
# revision is read first: if the users change now, access.sh corrects them when the server runs.
common_conf() {
    modules
    note_revision /run/redisinfra/access
    take_certificates || :
    transport_state 6379 > /run/redisinfra/transport
    note_login
    transport 6379
    cat "$access/users"
    cat "$access/settings" > /run/redisinfra/settings
    cat /run/redisinfra/settings
}

# Prints the modules in the image, like the start script of the official image, which isn't used here. Declared modules
# are skipped, because a server doesn't start if it has to load a module twice.
modules() {
    declared=' '
    while read -r word path _; do
        [ "$word" != loadmodule ] || declared="$declared$path "
    done < "$conf"
    for module in /usr/local/lib/redis/modules/*.so; do
        case $declared in *" $module "*) continue ;; esac
        if [ -f "$module" ] && [ -s "$module" ] && [ -r "$module" ] && [ -x "$module" ]; then
            printf 'loadmodule %s\n' "$module"
        fi
    done
}

# Converts the data after a change of persistence. Redis only reads the append-only file if that is enabled, and
# otherwise only the snapshot. Without a conversion it would start empty or with old data. So a temporary server, which
# only this script can reach, loads the data in the old format and writes it in the new one. If this is interrupted, the
# next start does it again. Meanwhile the pod is alive, but not ready.
files=/data/appendonlydir
manifest=$files/appendonly.aof.manifest
ask() { $cli -h 127.0.0.1 -p 6379 "$@" 2>/dev/null || :; }
fail() { printf 'the data was not carried over: %s\n' "$1" >&2; kill "$server" 2>/dev/null || :; exit 1; }

# yes|no: starts the temporary server. The argument is whether the data is in an append-only file.
serve_alone() {
    printf 'carrying the data over to another persistence; there was an append-only file: %s\n' "$1"
    redis-server "$conf" --bind 127.0.0.1 --cluster-enabled no --appendonly "$1" --save '' &
    server=$!
    until [ "$(ask PING)" = PONG ]; do
        kill -0 "$server" 2>/dev/null || fail 'the server ended'
        sleep 1
    done
}

end_alone() {
    ask SHUTDOWN NOSAVE > /dev/null
    wait "$server" || fail 'the server did not end well'
}

snapshot_to_file() {
    serve_alone no
    [ "$(ask CONFIG SET appendonly yes)" = OK ] || fail 'no append-only file can be made'
    until [ -s "$manifest" ]; do
        case $(ask INFO persistence) in
            *aof_last_bgrewrite_status:err*) fail 'the append-only file could not be written' ;;
        esac
        kill -0 "$server" 2>/dev/null || fail 'the server ended'
        sleep 1
    done
    end_alone
}

file_to_snapshot() {
    serve_alone yes
    [ "$(ask SAVE)" = OK ] || fail 'the snapshot could not be written'
    end_alone
    rm -r "$files"
}

# Reads which files the server uses.
read_persistence() {
    appendonly=no
    save=
    while read -r word value; do
        case $word in
            appendonly) appendonly=$value ;;
            save) save=$value ;;
        esac
    done < "$conf"
}

carry_over() {
    # What a killed server was writing. Redis only uses such a file after renaming it, and never deletes it. Members
    # that share an NFS export have a folder each.
    rm -f /data/temp-[0-9]*.rdb /data/temp-rewriteaof-*.aof /data/nodes.conf.tmp-* "$files"/temp-appendonly.aof.* || :
    read_persistence
    if [ "$appendonly" = yes ] && [ ! -e "$manifest" ] && [ -s /data/dump.rdb ]; then
        snapshot_to_file
    elif [ "$appendonly" = no ] && [ -e "$manifest" ]; then
        file_to_snapshot
    fi
}

# This file exists while Redis can't read its files, and says what is damaged.
damaged=/run/redisinfra/damaged

# Prints what is damaged, or nothing.
find_damage() {
    if [ "$appendonly" != yes ]; then
        [ -s /data/dump.rdb ] && ! redis-check-rdb /data/dump.rdb > /dev/null 2>&1 \
            && printf 'the snapshot can not be read\n'
        return 0
    fi
    [ -e "$manifest" ] || return 0
    report=$(redis-check-aof "$manifest" 2>&1 < /dev/null) && return 0
    found='the append-only file can not be read'
    while IFS= read -r line; do
        case $line in
            'AOF analyzed:'*', diff=0') ;;
            'AOF analyzed:'*)
                size=${line#*size=}
                name=${line#*filename=}
                found="${line##*diff=} of ${size%%,*} bytes of ${name%%,*} can not be read"
                ;;
        esac
    done << REPORT
$report
REPORT
    printf '%s\n' "$found"
}

# Whether the files are in a format that this server doesn't know. They aren't damaged then, and nothing repairs them.
newer='the files are from a newer Redis, or from Valkey'
is_newer() {
    for file in /data/dump.rdb "$files"/*.base.rdb; do
        case $(redis-check-rdb "$file" 2>&1):$(head -c 6 "$file" 2>&1) in
            *'handle RDB format'* | *'Wrong signature'*:VALKEY) return 0 ;;
        esac
    done
    return 1
}

# Creates a folder for damaged files, and sets copy to its name.
make_folder_for_damaged() {
    copy=/data/damaged-$(date +%Y%m%d-%H%M%S)
    mkdir "$copy"
}

# [master]: sets other to another server that has the data, and this role.
find_copy() { [ -e /etc/redisinfra/copies.sh ] && other=$(sh /etc/redisinfra/copies.sh "$@"); }

# Moves the files away if another server is the master and has the data. A replica isn't enough, because it may be
# outdated. The next start is like one after a lost disk. The snapshot is first, because without the append-only file it
# would count as the data.
set_aside() {
    find_copy master && make_folder_for_damaged || return 1
    for file in /data/dump.rdb "$files"; do
        [ ! -e "$file" ] || mv "$file" "$copy/" || return 1
    done
    printf '%s has the data, so this server starts empty and copies it. The damaged files are in %s\n' "$other" "$copy"
}

# If Redis can't read its files, it would end again and again. So this waits until another server is the master, or
# repair.sh has repaired them.
await_repair() {
    damage=$(find_damage)
    [ -n "$damage" ] || return 0
    advice='run: ./redisinfra repair data'
    if is_newer; then damage=$newer advice='set the image back'; fi
    printf 'the server can not start: %s\n' "$damage"
    ! set_aside || return 0
    printf '%s\n' "$damage" > "$damaged"
    printf 'no master has the data. If no replica takes over, %s\n' "$advice"
    while [ -s "$damaged" ] && ! set_aside; do
        sleep 2 &
        wait $! || :
    done
    rm -f "$damaged"
}

# Runs the server as a child process. As process 1, it would ignore the signals of pulse.sh and not collect orphaned
# processes.
serve() {
    # What an earlier container of this pod has left.
    rm -rf /run/redisinfra/stopping /run/redisinfra/access.lock "$damaged"
    server=
    trap ': > /run/redisinfra/stopping; kill "$server" 2>/dev/null || exit 0' TERM INT
    redis-server "$@" &
    server=$!
    sh /etc/redisinfra/pulse.sh "$server" 6379 replication &
    code=0
    # wait returns early when a signal arrives.
    while kill -0 "$server" 2>/dev/null; do
        code=0
        wait "$server" || code=$?
    done
    # Redis ends with 1 if it can't read its files.
    if [ "$code" -eq 1 ] && [ ! -e /run/redisinfra/stopping ]; then await_repair; fi
    exit "$code"
}
