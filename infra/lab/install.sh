#!/bin/bash
# install.sh: installs what start.sh needs from Debian's packages and conda-forge, except for Kubernetes, which
# `redisinfra lab up` gets first. The first run takes about 3 minutes on 2 cores; later runs take a second. If it is
# interrupted, run it again: it continues, because every result is only moved to its place when it is complete.
set -eu
. "$(dirname "$0")/common.sh"
"$HERE/check.sh"
lock
STAGES=13
mkdir -p "$L"/{log,etc,pki,run,img,nfs,sbin,cni/net.d}
cd "$L"

install_packages() {
  local wanted=(gcc libc6-dev e2fsprogs etcd-server containerd runc containernetworking-plugins
    mmdebstrap iptables nftables conntrack ethtool socat iproute2 openssl procps util-linux debian-archive-keyring
    nfs-ganesha nfs-ganesha-vfs rpcbind libnfs-dev libnfs-utils libfuse3-dev fuse3 pkg-config ca-certificates)
  command -v python3 > /dev/null || wanted+=(python3)
  command -v kubectl > /dev/null || wanted+=(kubernetes-client)
  "$HERE/packages.sh" "${wanted[@]}"
}

# creates an image with one layer; OUT is only written when it is complete
make_image() { # OUT ROOTFS CONFIG-JSON NAME
  echo "$3" > "${1%.tar}.json"
  python3 "$HERE/mkimage.py" "$1.new" "$2" "${1%.tar}.json" "$4"
  mv "$1.new" "$1"
}

make_pause_image() {
  [ -s img/pause.tar ] && return 0
  rm -rf img/pause && mkdir -p img/pause
  mkdir img/pause/rootfs
  gcc -Os -static -o img/pause/rootfs/pause "$HERE/pause.c"
  strip img/pause/rootfs/pause
  tar -C img/pause/rootfs --owner=0 --group=0 -cf img/pause/rootfs.tar pause
  make_image img/pause.tar img/pause/rootfs.tar \
    '{"Entrypoint":["/pause"],"Env":["PATH=/"],"User":"65535:65535"}' registry.k8s.io/pause:3.4
  rm -rf img/pause
}

# has_image FILE NAME: whether img/FILE.tar is this image, and not one of another version
has_image() { tar -xOf "img/$1.tar" manifest.json 2> /dev/null | grep -qF "$2"; }

# debian SUITE OPTION...: prints the files of a Debian as a tar archive
debian() {
  local suite=$1
  shift
  debian_sources "$L/apt/image-parts"
  sed -i "s/bookworm/$suite/g" "$L"/apt/image-parts/*
  nice mmdebstrap --quiet --variant=minbase --mode=root "$@" "$suite" - "$L"/apt/image-parts/*
}

path='"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"'
redis='{"Cmd":["redis-server"], "WorkingDir":"/data", "Env":['$path'], "ExposedPorts":{"6379/tcp":{}}}'

# The oldest Redis that is supported. Its files are also the base of the next two images.
make_old_redis_image() {
  if [ ! -s rootfs-servers.tar ]; then
    debian bookworm --include=redis-server,redis-tools,nutcracker,haproxy,bash,iproute2,dnsutils,procps \
      --include=ca-certificates > rootfs-servers.tar.new
    mv rootfs-servers.tar.new rootfs-servers.tar
  fi
  has_image old-redis "$OLD_REDIS_IMAGE" || make_image img/old-redis.tar rootfs-servers.tar "$redis" "$OLD_REDIS_IMAGE"
}

make_redis_image() {
  has_image redis "$REDIS_IMAGE" && return 0
  rm -rf img/redis img/redis.tar
  if ! command -v micromamba > /dev/null; then
    echo "lab: without micromamba, pods of the default image run Redis 7.0 instead of $REDIS_VERSION"
    return 0
  fi
  rootfs_with_server redis "$REDIS_VERSION" "$L/img/redis"
  make_image img/redis.tar img/redis/rootfs.tar "$redis" "$REDIS_IMAGE"
  rm -rf img/redis
}

# Unlike the official image, it has no links with the names of Redis' programs.
make_valkey_image() {
  has_image valkey "$VALKEY_IMAGE" && return 0
  command -v micromamba > /dev/null || { echo "lab: without micromamba, there is no image of Valkey"; return 0; }
  rm -rf img/valkey
  rootfs_with_server valkey "$VALKEY_VERSION" "$L/img/valkey"
  make_image img/valkey.tar img/valkey/rootfs.tar "${redis/redis/valkey}" "$VALKEY_IMAGE"
  rm -rf img/valkey
}

# It needs nutcracker and HAProxy. Outside the lab, infra/images/twemproxy builds this image.
make_twemproxy_image() {
  has_image twemproxy "$TWEMPROXY_IMAGE" && return 0
  make_image img/twemproxy.tar rootfs-servers.tar '{"Cmd":["nutcracker"], "User":"999:999", "Env":['"$path"']}' \
    "$TWEMPROXY_IMAGE"
}

# Like the official image of HAProxy, it has no redis-cli.
make_haproxy_image() {
  has_image haproxy "$HAPROXY_IMAGE" && return 0
  debian trixie --include=haproxy,ca-certificates > rootfs.tar
  make_image img/haproxy.tar rootfs.tar '{"Cmd":["haproxy"], "User":"99:99", "Env":['"$path"']}' "$HAPROXY_IMAGE"
}

# Only Debian's redis_exporter and its libraries. That of Debian 12 can't read its password again.
make_exporter_image() {
  has_image redis-exporter "$EXPORTER_IMAGE" && return 0
  debian trixie --variant=extract --include=base-files,prometheus-redis-exporter > rootfs.tar
  make_image img/redis-exporter.tar rootfs.tar '{"Entrypoint":["/usr/bin/prometheus-redis-exporter"],
    "User":"999:999", "Env":["PATH=/usr/bin"], "ExposedPorts":{"9121/tcp":{}}}' "$EXPORTER_IMAGE"
}

# A Java runtime and the classes of ZooKeeper. Debian's package zookeeper would add a desktop runtime for three scripts.
make_zookeeper_image() {
  has_image zookeeper "$ZOOKEEPER_IMAGE" && return 0
  # the package of the runtime links manual pages, so their folder must exist
  # shellcheck disable=SC2016 # $1 is the hook's
  debian trixie --include=libzookeeper-java,openjdk-21-jre-headless \
    '--dpkgopt=path-exclude=/usr/share/doc/*' '--dpkgopt=path-exclude=/usr/share/locale/*' \
    '--dpkgopt=path-exclude=/usr/share/man/*' '--essential-hook=mkdir -p "$1/usr/share/man/man1"' > rootfs.tar
  local jars=/usr/share/java
  # TLS needs these, and zookeeper.jar doesn't name them.
  local netty=$jars/netty-codec.jar:$jars/netty-resolver.jar:$jars/netty-transport-native-unix-common.jar
  make_image img/zookeeper.tar rootfs.tar '{"Cmd":["bash"], "User":"999:999", "Env":['"$path"',
    "CLASSPATH='$jars/zookeeper.jar:$jars/slf4j-log4j12.jar:$jars/log4j-1.2.jar:$netty'"]}' "$ZOOKEEPER_IMAGE"
}

# Like Microsoft's chiseled image: the .NET runtime of this machine and the libraries that it needs, without a shell.
make_agent_image() {
  has_image agent "$AGENT_IMAGE" && grep -qa '/libssl.so.3' img/agent.tar && return 0
  local dotnet runtime
  dotnet=$(readlink -f "$(command -v dotnet || echo "${DOTNET_ROOT:-$HOME/.dotnet}/dotnet")")
  runtime=$(find "${dotnet%/*}/shared/Microsoft.NETCore.App" -maxdepth 1 -name '10.*' | sort -V | tail -1)
  rootfs_with_programs rootfs.tar "$dotnet" "${dotnet%/*}/host" "$runtime" "$runtime/libcoreclr.so" \
    "$(ldconfig -p | grep -om1 '/.*/libssl.so.3$')"
  make_image img/agent.tar rootfs.tar '{"User":"1654", "Env":["PATH='"${dotnet%/*}"'"]}' "$AGENT_IMAGE"
}

# Only the program, which conda-forge builds. It needs the loader, but ldd only names that for another program.
make_rclone_image() {
  has_image rclone "$RCLONE_IMAGE" && return 0
  command -v micromamba > /dev/null || { echo "lab: without micromamba, there is no image for backups"; return 0; }
  rm -rf img/rclone
  micromamba create -y -q -p "$L/img/rclone" -c conda-forge "rclone=$RCLONE_VERSION" > /dev/null
  rootfs_with_programs rootfs.tar "$L/img/rclone/bin/rclone" /usr/bin/true
  make_image img/rclone.tar rootfs.tar '{"Env":["PATH='"$L/img/rclone/bin"'"]}' "$RCLONE_IMAGE"
  rm -rf img/rclone
}

build_nfs_client() {
  [ -x nfs/fnfs ] && [ nfs/fnfs -nt "$HERE/nfs/fnfs.c" ] && return 0
  # shellcheck disable=SC2046 # pkg-config prints several words
  gcc -O2 -Wall -o nfs/fnfs.new "$HERE/nfs/fnfs.c" $(pkg-config --cflags --libs fuse3 libnfs) -lpthread
  mv nfs/fnfs.new nfs/fnfs
}

write_configuration() {
  local f
  for f in "$HERE"/etc/*; do sed "s#@LAB@#$L#g" "$f" > "etc/$(basename "$f")"; done
  : > etc/resolv.conf # names outside the lab aren't resolved
  mv etc/10-bridge.conflist cni/net.d/
  sed "s#@LAB@#$L#g" "$HERE/nfs/mount" > sbin/mount
  chmod +x sbin/mount
}

stage "Debian packages"
install_packages
"$HERE/check.sh" # again, because some checks need packages that were just installed
stage "pause image"
make_pause_image
stage "image $OLD_REDIS_IMAGE"
make_old_redis_image
stage "image $REDIS_IMAGE"
make_redis_image
stage "image $VALKEY_IMAGE"
make_valkey_image
stage "image $TWEMPROXY_IMAGE"
make_twemproxy_image
stage "image $HAPROXY_IMAGE"
make_haproxy_image
stage "image $EXPORTER_IMAGE"
make_exporter_image
stage "image $ZOOKEEPER_IMAGE"
make_zookeeper_image
stage "image $AGENT_IMAGE"
make_agent_image
stage "image $RCLONE_IMAGE"
make_rclone_image
rm -f rootfs.tar
stage "NFS client"
build_nfs_client
stage "configuration"
write_configuration
touch installed
