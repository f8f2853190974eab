# common.sh: functions and settings for all scripts of the lab. It is sourced, not executed.
# shellcheck shell=bash
L=${LAB_HOME:-$HOME/.cache/redisinfra/lab}
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
NETNS=k8s
NODE_IP=10.250.0.2
HOST_IP=10.250.0.1
NODE_NET=10.250.0.0/24
POD_NET=10.244.0.0/16
SERVICE_NET=10.96.0.0/16
BALANCER_NET=10.251.0.0/24 # addresses of Services of type LoadBalancer
IN_NETNS="nsenter --net=/run/netns/$NETNS"
OUTSIDE_NETNS=k8s-outside # a client that reaches the node and load balancers, but no pods and no ClusterIPs
OUTSIDE_IP=10.250.0.3
IN_OUTSIDE="nsenter --net=/run/netns/$OUTSIDE_NETNS"
OWNER_FILE=/run/redisinfra-lab.home # contains the LAB_HOME of the running lab
# The lab's images. The servers have the minor versions of the default images: a test checks that.
REDIS_VERSION=8.8
REDIS_IMAGE=docker.io/lab/redis:$REDIS_VERSION-debian12
VALKEY_VERSION=9.1
VALKEY_IMAGE=docker.io/lab/valkey:$VALKEY_VERSION-debian12
OLD_REDIS_IMAGE=docker.io/lab/redis:7.0-debian12
TWEMPROXY_IMAGE=docker.io/lab/twemproxy:0.5-debian12
HAPROXY_IMAGE=docker.io/lab/haproxy:3.0-debian13
EXPORTER_IMAGE=docker.io/lab/redis-exporter:1.69-debian13
ZOOKEEPER_IMAGE=docker.io/lab/zookeeper:3.9-debian13
AGENT_IMAGE=docker.io/lab/dotnet:10.0-debian12
RCLONE_VERSION=1.73.3
RCLONE_IMAGE=docker.io/lab/rclone:$RCLONE_VERSION
IMPOSSIBLE=3 # exit code: this machine can't run a lab
export CONTAINERD_ADDRESS=$L/run/containerd.sock

# refuse CODE EXIT TEXT: prints an error with its code from docs/reference/errors.md, and exits
refuse() {
  echo "$1 lab: $3" >&2
  exit "$2"
}

# stage TEXT: prints the current step, which the command line shows live
STAGE=0
stage() {
  STAGE=$((STAGE + 1))
  printf 'lab: stage %d of %d, %ds: %s\n' "$STAGE" "$STAGES" "$SECONDS" "$*"
}

# alive NAME: whether the process in run/NAME.pid runs and is ours. After a reboot, the id may belong to another
# process.
alive() {
  local pid
  pid=$(cat "$L/run/$1.pid" 2> /dev/null) && [ -n "$pid" ] && [ -r "/proc/$pid/cmdline" ] \
    && tr '\0' ' ' < "/proc/$pid/cmdline" 2> /dev/null | grep -q -- "$1"
}

# wait_for SECONDS WHAT COMMAND...: repeats the command until it succeeds
wait_for() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" > /dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || refuse RI6006 1 "$what did not start in time, but the lab needs it. Read $L/log."
    sleep 0.25
  done
}

# lock: makes install.sh, start.sh and stop.sh of the same LAB_HOME wait for each other
lock() {
  mkdir -p "$L"
  [ -n "${LAB_LOCKED:-}" ] && return 0
  exec 9> "$L/lock"
  flock -n 9 || { echo "lab: waiting for another lab command"; flock 9; }
  export LAB_LOCKED=1
}

# debian_sources FOLDER: writes the machine's Debian sources as files for mmdebstrap
debian_sources() {
  local f
  rm -rf "$1" && mkdir -p "$1"
  for f in /etc/apt/sources.list.d/*.sources; do
    [ -e "$f" ] && grep -qE '^Suites:.* ?\bbookworm( |$)' "$f" || continue
    sed "s/^Types:.*/Types: deb/" "$f" > "$1/$(basename "$f")"
  done
  sed -nE "s/^deb(-src)?( .*[^a-z-]bookworm(-updates|-security)? .*)/deb\2/p" \
    /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2> /dev/null | sort -u > "$1/debian.list"
  [ -s "$1/debian.list" ] || rm "$1/debian.list"
}

# rootfs_with_server ENGINE VERSION FOLDER: writes FOLDER/rootfs.tar, Debian with this redis or valkey from conda-forge.
# It is in /usr/local, as in the official image. Debian's Redis is removed, so that it can't run by mistake.
rootfs_with_server() {
  micromamba create -y -q -p "$3/usr/local" -c conda-forge "$1-server=$2" > /dev/null
  tar --delete --wildcards './usr/bin/redis-*' < "$L/rootfs-servers.tar" > "$3/rootfs.tar"
  (cd "$3" && tar -rf rootfs.tar ./usr/local/bin/"$1"-* ./usr/local/lib/*.so*)
}

# rootfs_with_programs FILE PATH...: writes a tar archive with these programs and folders of this machine, and with the
# libraries that the programs need.
rootfs_with_programs() {
  local out=$1
  shift
  { printf '%s\n' "$@"; ldd "$@" 2> /dev/null | grep -oP '/\S+(?= \(0x)'; } | sort -u \
    | tar -chf "$out" --hard-dereference -T - 2> /dev/null
}
