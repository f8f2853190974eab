# common.sh: functions and settings for all scripts of the lab. It is sourced, not executed.
# shellcheck shell=bash
L=${LAB_HOME:-$HOME/.cache/redisinfra/lab}
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
CLUSTER=$L/cluster # objects, certificates, nodes and volumes: everything that `lab down --wipe` deletes
VOLUMES=$CLUSTER/volumes
OWNER_FILE=/run/redisinfra-lab.home # contains the LAB_HOME of the running lab
CGROUP=redisinfra-lab
PYTHON=/usr/bin/python3 # Debian's packages aren't visible to another Python on the PATH
IMPOSSIBLE=3            # exit code: this machine can't run a lab

# The hub is a network namespace with the control plane, DNS and NFS. It routes between this machine, the nodes, and
# a client outside of the cluster, which reaches node ports and load balancers, but no pods and no ClusterIPs.
HUB=k8s
OUTSIDE=k8s-outside
HOST_IP=10.250.0.1
HUB_IP=10.250.0.2
OUTSIDE_IP=10.250.0.3
NODE_NET=10.250.0.0/24
NODE_IPS=10.250.0.11-10.250.0.19
POD_NET=10.244.0.0/16
SERVICE_NET=10.96.0.0/16
BALANCER_NET=10.251.0.0/24 # addresses of Services of type LoadBalancer
LAB_NETS=("$NODE_NET" "$POD_NET" "$SERVICE_NET" "$BALANCER_NET")

# The servers of the lab, apart from its nodes. Each has run/NAME.pid and log/NAME.log.
SERVERS=(etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy labdns provisioner balancer rpcbind
  ganesha socat)

# refuse CODE EXIT TEXT: prints an error with its code from docs/reference/errors.md, and exits
refuse() {
  echo "$1 lab: $3" >&2
  exit "$2"
}

# stage TEXT: prints the current step, which the command line shows live
stage() { echo "lab: $*"; }

# inside NAMESPACE COMMAND...: runs the command in a network namespace
inside() { nsenter --net="/run/netns/$1" "${@:2}"; }

lab_kubectl() { kubectl --kubeconfig "$L/kubeconfig" --request-timeout=10s "$@"; }

# alive NAME: whether the process in run/NAME.pid runs and is ours. After a reboot, the id may belong to another
# process. A zombie has no command line, so it doesn't count.
alive() {
  local pid words
  { read -r pid < "$L/run/$1.pid" && mapfile -d '' words < "/proc/$pid/cmdline"; } 2> /dev/null \
    && [[ ${words[*]} == *"$1"* ]]
}

ended() { ! alive "$1"; }

# start_server NAME COMMAND...: starts a server in the background, unless it is already running
start_server() {
  alive "$1" && return 0
  setsid "${@:2}" > "$L/log/$1.log" 2>&1 < /dev/null 9>&- &
  echo $! > "$L/run/$1.pid"
}

# kill_server NAME: no server of the lab has anything to save, and etcd recovers from its log
kill_server() {
  if alive "$1"; then
    kill -KILL "$(< "$L/run/$1.pid")"
    wait_for 30 "the end of $1" ended "$1"
  fi
  rm -f "$L/run/$1.pid"
}

# wait_for SECONDS WHAT COMMAND...: repeats the command until it succeeds
wait_for() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" > /dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || refuse RI6006 1 "Timed out while waiting for $what. Read the logs in $L/log."
    sleep 0.25
  done
}

# side_by_side FUNCTION ARGUMENT...: calls the function once for each argument, all at the same time
side_by_side() {
  local argument job jobs=() status=0
  for argument in "${@:2}"; do
    "$1" "$argument" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job" || status=$?; done
  return $status
}

# lock: makes the commands that change the lab in one LAB_HOME wait for each other
lock() {
  mkdir -p "$L"
  exec 9> "$L/lock"
  flock -n 9 || { stage "waiting for another lab command"; flock 9; }
}

# link_to_hub NAME NAMESPACE ADDRESS: connects a new network namespace to the hub, where its interface has this name
link_to_hub() {
  local name=$1 namespace=$2 address=$3
  inside $HUB ip link del "$name" 2> /dev/null || true
  ip netns del "$namespace" 2> /dev/null || true
  ip netns add "$namespace"
  inside $HUB ip -batch - << BATCH
link add $name type veth peer name eth0 netns $namespace
addr add $HUB_IP peer $address dev $name
link set $name up
BATCH
  inside "$namespace" ip -batch - << BATCH
link set lo up
addr add $address peer $HUB_IP dev eth0
link set eth0 up
BATCH
}

# unmount_below FOLDER: unmounts the folder and what is mounted in it, the deepest first
unmount_below() {
  local mount
  findmnt -rno TARGET | sort -r | while read -r mount; do
    [[ $mount/ != "$1"/* ]] || umount --lazy "$mount"
  done
}
