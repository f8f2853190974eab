#!/bin/bash
# image.sh VERSION: gives the running lab the image docker.io/lab/redis:VERSION, with this Redis from conda-forge, for
# example 7.2 or 8. Tests can move the clock of its servers: see clock.c.
set -eu
. "$(dirname "$0")/common.sh"
name=docker.io/lab/redis:$1
lock
! ctr -n k8s.io images ls -q | grep -qxF "$name" || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
rootfs_with_server redis "$1" "$work"
gcc -O2 -shared -fPIC -o "$work/clock.so" "$HERE/clock.c"
tar -rf "$work/rootfs.tar" -C "$work" ./clock.so
echo '{"Cmd":["redis-server"], "WorkingDir":"/data",
  "Env":["PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LD_PRELOAD=/clock.so"]}' > "$work/config.json"
python3 "$HERE/mkimage.py" "$work/image.tar" "$work/rootfs.tar" "$work/config.json" "$name"
ctr -n k8s.io images import "$work/image.tar" > /dev/null
