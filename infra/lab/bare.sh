#!/bin/bash
# bare.sh: gives the running lab the image docker.io/lab/redis:7.0-bare. Like a hardened image, it has nothing but
# redis-server and its libraries.
set -eu
. "$(dirname "$0")/common.sh"
name=docker.io/lab/redis:7.0-bare
lock
! ctr -n k8s.io images ls -q | grep -qxF "$name" || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
server=$(command -v redis-server)
rootfs_with_programs "$work/rootfs.tar" "$server"
echo '{"Env":["PATH='"${server%/*}"'"]}' > "$work/config.json"
python3 "$HERE/mkimage.py" "$work/image.tar" "$work/rootfs.tar" "$work/config.json" "$name"
ctr -n k8s.io images import "$work/image.tar" > /dev/null
