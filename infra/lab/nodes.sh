# nodes.sh: functions that create, start, stop and cut off nodes. It is sourced, not executed.
# A node has the folder cluster/nodes/NAME as its disk, and its own network, process and mount namespaces.
# shellcheck shell=bash
. "$HERE/pki.sh"
FIRST_NODES=(node-a node-b node-c)
ZONES=(zone-a zone-b zone-c)
SYNC_FREQUENCY=${LAB_SYNC_FREQUENCY:-5s}

# The last letter of a name determines the addresses: node-a is 1, and has 10.250.0.11 and the pods 10.244.1.0/24.
node_number() { echo $((36#${1#node-} - 9)); }
node_address() { echo "${NODE_NET%.*}.1$(node_number "$1")"; }
node_pods() { echo "${POD_NET%.*.*}.$(node_number "$1").0/24"; }

node_exists() { [ -s "$CLUSTER/nodes/$1/zone" ]; }
zone_of() { cat "$CLUSTER/nodes/$1/zone"; }

all_nodes() {
  local node
  for node in node-{a..i}; do ! node_exists "$node" || echo "$node"; done
}

# create_node NAME [ZONE]: by default, nodes take the three zones in turn
create_node() {
  local node=$1 turn
  turn=$((($(node_number "$node") - 1) % ${#ZONES[@]}))
  make_identity "$node" "/O=system:nodes/CN=system:node:$node" "DNS:$node,IP:$(node_address "$node")"
  mkdir -p "$CLUSTER/nodes/$node"
  echo "${2:-${ZONES[turn]}}" > "$CLUSTER/nodes/$node/zone"
}

write_node_configuration() {
  local node=$1 folder=$CLUSTER/nodes/$1/etc template
  mkdir -p "$folder" "$L"/{run,log}/"$node"
  for template in "$HERE"/etc/node/*; do
    sed "s#@LAB@#$L#g; s#@NODE@#$node#g; s#@PODS@#$(node_pods "$node")#g; s#@SYNC@#$SYNC_FREQUENCY#" \
      "$template" > "$folder/${template##*/}"
  done
}

# Each kubelet needs a control group of its own, because it deletes the pods in its group that it doesn't know.
make_cgroups() {
  local root=/sys/fs/cgroup hierarchy group controller file
  if [ -e $root/cgroup.controllers ]; then
    mkdir -p "$root/$CGROUP/$1"
    for group in $root $root/$CGROUP; do
      for controller in $(< "$group/cgroup.controllers"); do echo "+$controller" > "$group/cgroup.subtree_control"; done
    done
    return
  fi
  for hierarchy in "$root"/*/; do mkdir -p "$hierarchy$CGROUP/$1"; done
  for file in cpuset.cpus cpuset.mems; do
    tee "$root/cpuset/$CGROUP/$file" < $root/cpuset/$file > /dev/null
    tee "$root/cpuset/$CGROUP/$1/$file" < $root/cpuset/$file > /dev/null
  done
  # Pods get as much of a busy machine as four programs, so that a compiler doesn't cause failovers.
  echo 4096 > $root/cpu/$CGROUP/cpu.shares
}

remove_cgroups() { find /sys/fs/cgroup/{,*/}"$CGROUP/$1" -depth -type d -delete 2> /dev/null || true; }

# boot NAME: starts a node with the disk that it has. It doesn't wait for Kubernetes.
boot() {
  local node=$1 address
  alive "$node" && return 0
  power_off "$node" # whatever a crash or a reboot has left
  address=$(node_address "$node")
  write_node_configuration "$node"
  make_cgroups "$node"
  link_to_hub "$node" "$HUB-$node" "$address"
  inside "$HUB-$node" ip route add default via $HUB_IP
  inside "$HUB-$node" sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
  inside $HUB ip route add "$(node_pods "$node")" via "$address"
  date +%s > "$L/run/$node/booted"
  # Images are built with this machine's network, which the node doesn't have.
  start_server "$node/images" $PYTHON "$HERE/images.py" "$L/run/$node/images.sock" "$L/run/$node/containerd.sock"
  start_server "$node" nsenter --net="/run/netns/$HUB-$node" \
    unshare --pid --fork --kill-child --mount-proc --propagation slave --uts "$HERE/node-init.sh" "$node" "$address"
}

# A node keeps its old status until its first heartbeat, so only a heartbeat since the boot counts.
is_ready() {
  local query='{range .status.conditions[?(@.type=="Ready")]}{.status} {.lastHeartbeatTime}{end} {.spec.taints[*].key}'
  local status heartbeat taints
  read -r status heartbeat taints < <(lab_kubectl get node "$1" -o "jsonpath=$query{'\n'}")
  [ "$status" = True ] && [[ $taints != *unreachable* && $taints != *not-ready* ]] \
    && [ "$(date -d "$heartbeat" +%s)" -ge "$(< "$L/run/$1/booted")" ]
}

wait_until_ready() { wait_for 120 "$1 to become ready" is_ready "$1"; }

# first_process NAME: the id of the node's process 1, as this machine sees it
first_process() {
  local parent
  parent=$(< "$L/run/$1.pid")
  tr -d ' ' < "/proc/$parent/task/$parent/children"
}

# power_off NAME: the link goes first, so that the peers of the node get neither FIN nor RST
power_off() {
  local node=$1
  inside $HUB ip link del "$node" 2> /dev/null || true
  if alive "$node"; then
    kill -KILL "$(first_process "$node")" # the kernel then kills all other processes of the namespace
    wait_for 60 "the end of $node" ended "$node"
  fi
  kill_server "$node/images"
  ip netns del "$HUB-$node" 2> /dev/null || true
  remove_cgroups "$node"
  rm -rf "$L/run/$node" "$L/run/$node.pid"
}

# shut_down NAME: gives the pods of the node five seconds to save their data
shut_down() {
  local tenths
  if alive "$1"; then
    kill -TERM "$(first_process "$1")"
    for ((tenths = 0; tenths < 50; tenths++)); do
      alive "$1" || break
      sleep 0.1
    done
  fi
  power_off "$1"
}

# cut_off NAME peers|api|dns|nfs: drops these packets silently, in both directions, also on open connections
cut_off() {
  local peers="{ $POD_NET, $NODE_IPS }" incoming outgoing
  case $2 in
    peers) incoming="ip saddr $peers" outgoing="ip daddr $peers" ;;
    api)
      incoming="ip saddr $HUB_IP tcp sport 6443 drop; iifname eth0 tcp dport 10250"
      outgoing="ip daddr $HUB_IP tcp dport 6443 drop; oifname eth0 tcp sport 10250"
      ;;
    dns) incoming="ip saddr $HUB_IP th sport 53" outgoing="ip daddr $HUB_IP th dport 53" ;;
    nfs) incoming="ip saddr $HUB_IP tcp sport 2049" outgoing="ip daddr $HUB_IP tcp dport 2049" ;;
  esac
  inside "$HUB-$1" nft -f - << RULES
table ip cut {
  chain $2-in { type filter hook prerouting priority -300; iifname eth0 $incoming drop; }
  chain $2-out { type filter hook postrouting priority 300; oifname eth0 $outgoing drop; }
}
RULES
}

is_cut() { inside "$HUB-$1" nft list table ip cut > /dev/null 2>&1; }
cuts_of() { inside "$HUB-$1" nft list table ip cut | sed -n 's/.*chain \(.*\)-in .*/\1/p' | xargs; }

heal() { ! is_cut "$1" || inside "$HUB-$1" nft delete table ip cut; }

# remove_node NAME: the machine is gone for good, and so are the volumes that were bound to it
remove_node() {
  power_off "$1"
  lab_kubectl delete node "$1" --ignore-not-found > /dev/null
  unmount_below "$VOLUMES/$1"
  rm -rf --one-file-system "${CLUSTER:?}/nodes/$1" "${VOLUMES:?}/$1" "${PKI:?}/$1".*
}
