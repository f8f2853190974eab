#!/bin/sh
# repair.sh [discard|force]: repairs the files that Redis can't read, and lets the server start. All that follows the
# damaged place is lost. With "discard", the server starts without data. With "force", it repairs them although another
# server has data. A copy of the damaged files stays on the volume.
set -eu
# shellcheck source=server.sh
. /etc/redisinfra/server.sh
[ -s "$damaged" ] || { printf 'nothing is damaged\n'; exit 0; }
if [ "$(cat "$damaged")" = "$newer" ]; then
    printf 'nothing is damaged, and nothing was changed: %s. Set the image back\n' "$newer"
    exit 1
fi
# A replica would copy the repaired files, and lose what only it has.
if [ -z "${1:-}" ] && find_copy ''; then
    printf 'nothing was changed, because %s has data, too. If it does not take over within a minute, choose:\n' "$other"
    printf '  to use its data: kubectl exec %s -c redis -- sh /etc/redisinfra/repair.sh discard\n' "$POD_NAME"
    printf '  if it is outdated: kubectl exec %s -c redis -- sh /etc/redisinfra/repair.sh force\n' "$POD_NAME"
    exit 1
fi
read_persistence
make_folder_for_damaged
for file in "$files" /data/dump.rdb; do
    if [ -e "$file" ] && ! cp -R "$file" "$copy/"; then
        rm -rf "$copy"
        printf 'the volume has no space for a copy of the damaged files: nothing was changed\n'
        exit 1
    fi
done
if [ "${1:-}" = discard ]; then
    rm -rf "$files" /data/dump.rdb
elif [ "$appendonly" != yes ] || ! printf 'y\n' | redis-check-aof --fix "$manifest" > /dev/null 2>&1; then
    rm -rf "$copy"
    printf 'Redis can not repair these files: nothing was changed. Restore a backup, or start without data with: %s\n' \
        "kubectl exec $POD_NAME -c redis -- sh /etc/redisinfra/repair.sh discard"
    exit 1
fi
rm -f "$damaged"
printf 'repaired. The damaged files are in %s\n' "$copy"
