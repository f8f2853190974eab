#!/bin/sh
# copies.sh [master]: prints another member that has keys, and this role. Fails if none answers so.
set -u
# shellcheck source=../set.sh
. /etc/redisinfra/set.sh
trap 'rm -rf "$answers"' EXIT

ask_members
while read -r other; do
    if [ "$other" != "$self" ] && read_member "$other" && [ "$data" = 2 ] && [ "$role" = "${1:-$role}" ]; then
        printf '%s\n' "$other"
        exit 0
    fi
done < "$set_folder/members"
exit 1
