# shellcheck shell=sh
# Functions for the scripts of members and Sentinels. Files contain the host names of all members and Sentinels, one a
# line. A change of their number restarts no pod. The key redisinfra:master is "term NUMBER HOST": the master that wrote
# this data, and its term. It is replicated and saved with the data, so it shows whose data is newer.
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh

self=$POD_NAME.$REDIS_DOMAIN
set_folder=/etc/redisinfra-set
answers=/tmp/redisinfra-answers.$$
here=127.0.0.1
cr=$(printf '\r')

ask() { timeout 2 $cli -h "$1" -p 6379; }

# HOST NAME: asks a member at HOST for its state, and saves the answer under its NAME.
ask_member() {
    mkdir -p "$answers"
    ask "$1" > "$answers/$2" 2>/dev/null <<COMMANDS || :
INFO replication
INFO persistence
INFO memory
INFO keyspace
EXISTS redisinfra:master redisinfra:ring redisinfra:ring-move
CONFIG GET replica-priority
GET redisinfra:master
ECHO complete
COMMANDS
}

ask_members() {
    asking=
    while read -r host; do
        at=$host
        [ "$host" != "$self" ] || at=$here
        ask_member "$at" "$host" &
        asking="$asking $!"
    done < "$set_folder/members"
    wait_for_answers
}

# Waits until pulse.sh reports a change, for at most a minute.
await_change() {
    ticks=0
    while [ "$ticks" -lt 12 ] && read -r change && [ "$change" = tick ]; do
        ticks=$((ticks + 1))
    done <> /run/redisinfra/changes
}

# NUMBER: whether this is the number of all other members.
are_all() {
    others=-1
    while read -r _; do others=$((others + 1)); done < "$set_folder/members"
    [ "$1" -eq "$others" ]
}

# Doesn't wait for all child processes, because the Sentinel is one.
wait_for_answers() {
    # shellcheck disable=SC2086 # a list of process ids
    [ -z "$asking" ] || wait $asking || :
}

# HOST: reads the answer of a member. Fails if there is none, or if it is incomplete, for example while the member loads
# data. Sets data to 2 if it has keys other than those of RedisInfra, to 1 if it only has functions, and otherwise to 0.
read_member() {
    role=
    link=
    upstream=
    offset=0
    appends=0
    keys=0
    data=0
    priority=
    followers=0
    term=0
    master=
    complete=
    previous=
    [ -s "$answers/$1" ] || return 1
    while IFS= read -r line; do
        line=${line%"$cr"}
        case $line in
            role:*) role=${line#*:} ;;
            master_host:*) upstream=${line#*:} ;;
            master_port:*) upstream="$upstream ${line#*:}" ;;
            master_link_status:*) link=${line#*:} ;;
            master_repl_offset:*) offset=${line#*:} ;;
            connected_slaves:*) followers=${line#*:} ;;
            aof_enabled:*) appends=${line#*:} ;;
            loading:1) return 1 ;;
            number_of_functions:[1-9]*) data=1 ;;
            db[0-9]*:keys=*) count=${line#*=}; keys=$((keys + ${count%%,*})) ;;
            [0-3]) [ "$previous" = replica-priority ] || [ "$keys" -le "$line" ] || data=2 ;;
            'term '[0-9]*' '*) master=${line#term } ;;
            LOADING\ * | BUSY\ * | MASTERDOWN\ * | NOAUTH\ * | NOPERM\ * | WRONGPASS\ * | ERR\ *) return 1 ;;
            complete) complete=yes ;;
        esac
        [ "$previous" != replica-priority ] || priority=$line
        previous=$line
    done < "$answers/$1"
    [ -n "$complete" ] && [ -n "$role" ] || return 1
    [ -z "$master" ] || term=${master%% *}
    master=${master#* }
}

# Asks the other Sentinels. Sets named, epoch and flags from the answer with the highest epoch, heard to the number of
# Sentinels that monitor a master, and known to the highest number of replicas that one of them knows.
hear_sentinels() {
    heard=0
    known=0
    sentinels=0
    named=
    epoch=0
    flags=
    asking=
    mkdir -p "$answers"
    while read -r host; do
        sentinels=$((sentinels + 1))
        if [ "$host" = "$self" ]; then
            rm -f "$answers/$host"
            continue
        fi
        timeout 2 $cli -h "$host" -p 26379 SENTINEL MASTER "$MASTER_NAME" \
            > "$answers/$host" 2>/dev/null &
        asking="$asking $!"
    done < "$set_folder/sentinels"
    wait_for_answers
    while read -r host; do
        hear "$answers/$host"
    done < "$set_folder/sentinels"
}

hear() {
    [ -s "$1" ] || return 0
    its_master=
    its_epoch=
    its_flags=
    its_known=0
    while IFS= read -r key && IFS= read -r value; do
        value=${value%"$cr"}
        case ${key%"$cr"} in
            ip) its_master=$value ;;
            config-epoch) its_epoch=$value ;;
            flags) its_flags=$value ;;
            num-slaves) its_known=$value ;;
        esac
    done < "$1"
    case $its_epoch in '' | *[!0-9]*) return 0 ;; esac
    heard=$((heard + 1))
    [ "$its_known" -le "$known" ] || known=$its_known
    if [ -z "$named" ] || [ "$its_epoch" -gt "$epoch" ]; then
        named=$its_master
        epoch=$its_epoch
        flags=$its_flags
    fi
}

# Finds the master with the highest term. With "noted", only a master that its own data names.
find_master() {
    found=
    found_term=-1
    found_followers=0
    while read -r host; do
        read_member "$host" || continue
        [ "$role" = master ] || continue
        [ "$master" = "$host" ] || [ "$1" = any ] || continue
        [ "$term" -gt "$found_term" ] || continue
        found=$host
        found_term=$term
        found_followers=$followers
    done < "$set_folder/members"
}
