#!/bin/bash
# check.sh [--reason-only]: checks whether this machine can run a lab, and changes nothing. Exit code 0: yes. 3: no,
# with the reason on stderr. --reason-only leaves out the error code, for a caller that creates the finding itself.
set -u
. "$(dirname "$0")/common.sh"

alive kube-apiserver && exit 0 # a lab is already running

option=${1:-}
impossible() {
  [ "$option" = --reason-only ] || refuse RI6001 $IMPOSSIBLE "$1"
  echo "$1" >&2
  exit $IMPOSSIBLE
}

[ "$(uname -s)" = Linux ] || impossible "The system is $(uname -s), but the lab needs Linux."

codename=$(. /etc/os-release 2> /dev/null && echo "${VERSION_CODENAME:-unknown}")
[ "$codename" = bookworm ] || impossible \
  "The system is ${codename:-unknown}, but the lab needs packages of Debian 12 (bookworm)."

[ "$(id -u)" = 0 ] || impossible "The user is $(id -un), but only root can create namespaces and mounts."

effective=$((16#$(awk '/^CapEff:/ {print $2}' /proc/self/status)))
for capability in CAP_CHOWN:0 CAP_NET_ADMIN:12 CAP_SYS_CHROOT:18 CAP_SYS_ADMIN:21 CAP_MKNOD:27; do
  (((effective >> ${capability#*:}) & 1)) || impossible \
    "${capability%:*} is missing, but containers and their network need it. Add it to this container or machine."
done

grep -qE '^[^ ]+ /sys/fs/cgroup[^ ]* cgroup2? rw' /proc/mounts || impossible \
  "There is no writable cgroup file system under /sys/fs/cgroup, but the kubelet needs one. Mount it."

unshare --net --mount true 2> /dev/null || impossible \
  "Namespaces can't be created (unshare --net --mount fails), but pods need them. Allow them."

links='ip link add name probe0 type veth && ip link add name probe1 type bridge'
if command -v ip > /dev/null; then # without iproute2, install.sh runs this check again after installing it
  unshare --net sh -c "$links" 2> /dev/null || impossible \
    "The kernel can't create veth and bridge interfaces, but pods need both. Load the modules veth and bridge."
fi

mkdir -p "$L" 2> /dev/null || impossible "$L can't be created, but the lab needs it. Set LAB_HOME to a writable folder."
probe=$(mktemp -d "$L/probe.XXXXXX") || impossible "$L isn't writable, but the lab needs it. Set LAB_HOME."
trap 'rm -rf "$probe"' EXIT
mkdir "$probe"/{low,up,work,all}
unshare --mount mount -t overlay overlay \
  -o "lowerdir=$probe/low,upperdir=$probe/up,workdir=$probe/work" "$probe/all" 2> /dev/null || impossible \
  "overlayfs doesn't work in $L, but containers need it. Set LAB_HOME to a folder on ext4 or xfs."

if [ ! -x "$L/bin/kubelet" ]; then
  free_mib=$(df --output=avail -m "$L" | tail -n 1)
  [ "$free_mib" -ge 6000 ] || impossible \
    "$((free_mib)) MiB are free in $L, but building the lab needs 6000. Free some space, or set LAB_HOME."
fi
