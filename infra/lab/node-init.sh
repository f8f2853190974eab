#!/bin/bash
# node-init.sh NODE ADDRESS: process 1 of a node. The node's folders are mounted at the default paths of containerd and
# the kubelet, because some of those paths can't be configured. These mounts are invisible outside of the node.
set -eu
. "$(dirname "$0")/common.sh"
node=$1 address=$2
disk=$CLUSTER/nodes/$node
export CONTAINERD_ADDRESS=$L/run/$node/containerd.sock

# supervise NAME COMMAND...: starts a server again when it ends, as systemd would
supervise() {
  while :; do
    "${@:2}" || true
    sleep 2
  done > "$L/log/$node/$1.log" 2>&1 &
}

# The first processes of containers are children of containerd's shims. Shims and the NFS client must outlive them.
stop_containers() {
  kill "$kubelet_supervisor"
  pkill -KILL -x kubelet || true
  local containers
  containers=$(ctr -n k8s.io tasks ls | awk '$3 == "RUNNING" { print $2 }')
  # shellcheck disable=SC2086 # a list of process ids
  kill $containers 2> /dev/null || true
  for process in $containers; do
    while [ -e "/proc/$process" ]; do sleep 0.1; done
  done
  exit
}

hostname "$node"
mount -t tmpfs tmpfs /run
for folder in lib/kubelet lib/containerd lib/cni log; do
  mkdir -p "$disk/$folder" "/var/$folder"
  mount --bind "$disk/$folder" "/var/$folder"
done
mount --make-rshared /

# As with containerd 2, containers may open 1,024 files unless they raise that limit.
ctr oci spec | sed "s/\"hard\": 1024/\"hard\": $(ulimit -Hn)/" > /run/container.json
supervise containerd containerd -c "$disk/etc/containerd.toml"
wait_for 60 containerd ctr version
# containerd gets this image itself, without asking images.py.
"$HERE/image.sh" registry.k8s.io/pause:3.4

# Started earlier, the kubelet and kube-proxy would back off for longer than the API server needs to start.
until kubectl --kubeconfig "$CLUSTER/pki/admin.kubeconfig" get --raw /readyz > /dev/null 2>&1; do sleep 0.5; done
supervise policies $PYTHON "$HERE/policies.py" "$CLUSTER/pki/admin.kubeconfig" $HUB_IP
supervise kube-proxy "$L/bin/kube-proxy" --config="$disk/etc/proxy.yaml"
# sbin comes first because of the mount in it.
supervise kubelet env "PATH=$L/sbin:$PATH" "$L/bin/kubelet" --config="$disk/etc/kubelet.yaml" \
  --kubeconfig="$CLUSTER/pki/$node.kubeconfig" --node-ip="$address" \
  --node-labels="topology.kubernetes.io/zone=$(< "$disk/zone")"
kubelet_supervisor=$!
trap stop_containers TERM
wait
