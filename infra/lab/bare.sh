#!/bin/bash
# bare.sh [busybox]: gives the running lab an image with few programs. Like a hardened image, lab/redis:7.0-bare only
# has redis-server. Like those of Alpine, lab/servers:busybox has BusyBox, beside Redis, HAProxy and twemproxy.
set -eu
. "$(dirname "$0")/common.sh"
name=docker.io/lab/redis:7.0-bare
[ $# = 0 ] || name=docker.io/lab/servers:busybox
lock
! ctr -n k8s.io images ls -q | grep -qxF "$name" || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
server=$(command -v redis-server)
if [ $# = 0 ]; then
  rootfs_with_programs "$work/rootfs.tar" "$server"
else
  "$HERE/packages.sh" haproxy nutcracker
  # Installing BusyBox would change how the machine boots, so it is only unpacked.
  (cd "$work" && apt-get -qq update && apt-get -qq download busybox && dpkg-deb -x busybox_*.deb root)
  "$work/root/bin/busybox" --list | grep -vx busybox | xargs -I{} ln -s busybox "$work/root/bin/{}"
  rootfs_with_programs "$work/rootfs.tar" "$server" /usr/sbin/{haproxy,nutcracker} /lib/*/libresolv.so.2
  tar -rf "$work/rootfs.tar" -C "$work/root" bin
fi
echo '{"Env":["PATH='"${server%/*}"':/usr/sbin:/bin"]}' > "$work/config.json"
python3 "$HERE/mkimage.py" "$work/image.tar" "$work/rootfs.tar" "$work/config.json" "$name"
ctr -n k8s.io images import "$work/image.tar" > /dev/null
