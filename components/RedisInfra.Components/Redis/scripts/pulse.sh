#!/bin/sh
# pulse.sh PID PORT SECTION: monitors the server with this process id and port. It keeps port 6378 open while the server
# is ready, and kills a server that hasn't answered for 60 s.
#
# A server is ready if it is a master, a replica whose link to its master is up, or a Sentinel that monitors a master. A
# replica without a link is also ready if its cluster has failed, because the repair of a cluster waits for ready pods.
# But while the file /run/redisinfra/empty exists, the server isn't ready: it has started without data and hasn't copied
# any yet.
#
# If the pipe /run/redisinfra/changes exists, it gets a line for each change of roles and links, and one every 5 s, so
# that other scripts don't have to poll.
#
# A single connection is used, because probes that start redis-cli each time need more CPU than idle servers. Port 6378
# is opened by a redis-server that accepts no login.
set -u
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
server=$1
port=$2
section=$3
empty=/run/redisinfra/empty
rm -f /run/redisinfra/noted /run/redisinfra/noted.held
if [ -p /run/redisinfra/changes ]; then exec 4<> /run/redisinfra/changes; else exec 4> /dev/null; fi

# Errors such as LOADING and BUSY are lines of the output too. A closed connection is opened again.
ask() {
    while echo; do
        $cli -h 127.0.0.1 -p "$port" -r -1 -i 1 INFO "$section"
        sleep 0.2
    done
}

tick() { while echo tick; do sleep 5; done; }

say() {
    [ "$said" = "$*" ] || printf '%s\n' "$*"
    said=$*
}

report() {
    [ "$reported" = "$1" ] || printf '%s\n' "$1" >&4
    reported=$1
}

# PING is necessary, because a server that loads its data already answers INFO.
ready() {
    if [ -n "$listener" ] && kill -0 "$listener" 2>/dev/null; then
        failures=0
        return 0
    fi
    reply=$($cli -h 127.0.0.1 -p "$port" PING 2>&1)
    if [ "$reply" != PONG ]; then
        not_ready "$reply"
        return 0
    fi
    failures=0
    if [ -z "$is_noted" ] && sh /etc/redisinfra/drift.sh start; then is_noted=yes; fi
    redis-server --port 6378 --bind '*' '-::*' --protected-mode no --user default off --timeout 5 \
        --maxclients 16 --save '' --appendonly no --hz 1 --dir /tmp --logfile /dev/null &
    listener=$!
    say ready
}

close() {
    [ -n "$listener" ] || return 0
    kill -9 "$listener" 2>/dev/null
    wait "$listener" 2>/dev/null
    listener=
}

not_ready() {
    failures=$((failures + 1))
    [ "$failures" -ge 5 ] || return 0
    say "not ready: $*"
    close
}

has_cluster_failed() {
    info=$($cli -h 127.0.0.1 -p "$port" CLUSTER INFO 2>/dev/null)
    [ "${info#*cluster_state:fail}" != "$info" ]
}

# Runs every 5 s.
look() {
    printf 'tick\n' >&4
    # Users, ports and certificates can also change while nobody runs an update.
    if is_outdated || has_other_ip || [ -e /run/redisinfra/tls/since ]; then
        say "$(sh /etc/redisinfra/access.sh && echo 'users, ports or certificates have changed')"
    fi
    silent=$((silent + 1))
    if [ "$silent" -gt 12 ] && [ ! -e /run/redisinfra/stopping ]; then
        say 'the server has not answered for 60 s: it is killed'
        kill -9 "$server"
    elif [ "$silent" -gt 1 ]; then
        failures=5
        not_ready 'the server does not answer'
    fi
}

{ tick & ask; } 2>/dev/null | {
    listener=
    is_noted=
    said=
    reported=
    failures=0
    silent=0
    link=up
    while IFS= read -r line && kill -0 "$server" 2>/dev/null; do
        case $line in
            tick) look ;;
            role:*) silent=0; role=$line; link=up ;;
            master_link_status:down*) link=down ;;
            connected_slaves:*)
                report "$role $link $line"
                if [ "$link" = up ]; then
                    [ ! -e "$empty" ] || rm -f "$empty"
                    ready
                elif [ ! -e "$empty" ] && has_cluster_failed; then
                    ready
                else
                    not_ready 'no link to the master'
                fi
                ;;
            master0:*) silent=0; report "$line"; ready ;;
            [A-Z]*' '*) silent=0; not_ready "$line" ;;
        esac
    done
    close
    report ended
}
