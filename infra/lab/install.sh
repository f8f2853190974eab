#!/bin/bash
# install.sh: installs what start.sh needs from Debian's packages. `redisinfra lab up` gets Kubernetes at the same time,
# and images are built when a pod first needs them. If it is interrupted, run it again.
set -eu
. "$(dirname "$0")/common.sh"
lock
mkdir -p "$L"/{log,etc,nfs,sbin}
cd "$L"

install_packages() {
  local wanted=(etcd-server containerd runc containernetworking-plugins catatonit python3 python3-grpcio
    iptables nftables conntrack ethtool socat iproute2 openssl procps util-linux xfsprogs ca-certificates
    nfs-ganesha nfs-ganesha-vfs rpcbind fuse3 gcc libc6-dev libnfs-dev libfuse3-dev pkg-config)
  command -v kubectl > /dev/null || wanted+=(kubernetes-client)
  "$HERE/packages.sh" "${wanted[@]}"
}

build_nfs_client() {
  [ -x nfs/fnfs ] && [ nfs/fnfs -nt "$HERE/nfs/fnfs.c" ] && return 0
  # shellcheck disable=SC2046 # pkg-config prints several words
  gcc -O2 -Wall -o nfs/fnfs.new "$HERE/nfs/fnfs.c" $(pkg-config --cflags --libs fuse3 libnfs) -lpthread
  mv nfs/fnfs.new nfs/fnfs
}

write_configuration() {
  local template
  for template in "$HERE"/etc/*.*; do sed "s#@LAB@#$L#g" "$template" > "etc/${template##*/}"; done
  : > etc/resolv.conf # names outside the lab aren't resolved
  sed "s#@LAB@#$L#g" "$HERE/nfs/mount" > sbin/mount
  chmod +x sbin/mount
}

install_packages
"$HERE/check.sh" # again, because some checks need packages that were just installed
build_nfs_client
write_configuration
