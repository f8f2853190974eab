#!/bin/sh
# copies.sh [master]: prints another member of this shard that has keys, and this role. Fails if none answers so. A
# member that still loads its data doesn't count, because its files may be damaged, too.
set -u
# shellcheck source=members.sh
. /etc/redisinfra/members.sh

others=$(known_shard)
ask_all "$others"
for other in $others; do
    is_it=
    while read -r id _ flags _; do
        case $id,$flags in
            "${other%%:*}",*myself*"${1:-}"*) is_it=yes ;;
            loading:1*) break ;;
            db[0-9]*:keys=*) [ -z "$is_it" ] || { printf '%s\n' "${other#*:}"; exit 0; } ;;
        esac
    done <"$answers.${other%%:*}"
done
exit 1
