#!/bin/bash
# start.sh: starts whatever doesn't run of the lab, including nodes that are off, and heals every cut. A new lab gets
# three nodes. The kubeconfig for this machine is $LAB_HOME/kubeconfig (https://127.0.0.1:6443).
set -eu
. "$(dirname "$0")/common.sh"
. "$HERE/nodes.sh"
[ -e "$L/bin/kubelet" ] || refuse RI6005 1 "There is no lab in $L. Run redisinfra lab up."
lock
mkdir -p "$L"/{run,log} "$VOLUMES"
cd "$L"

start_in_hub() { start_server "$1" nsenter --net=/run/netns/$HUB "${@:2}"; }

listens() { (exec 3<> "/dev/tcp/$1/$2") 2> /dev/null; }

refuse_clashes() {
  local owner
  owner=$(cat $OWNER_FILE 2> /dev/null || true)
  if [ -n "$owner" ] && [ "$owner" != "$L" ] && (L=$owner && alive kube-apiserver); then
    refuse RI6002 1 "A lab runs in $owner, but only one can run. Stop it (LAB_HOME=$owner redisinfra lab down)."
  fi
  alive socat || ! listens 127.0.0.1 6443 || refuse RI6002 1 \
    "Another program listens on 127.0.0.1:6443, but the lab's API server needs this port. Stop it (ss -ltnp)."
  echo "$L" > $OWNER_FILE
}

make_hub() {
  ip link del $HUB-hub 2> /dev/null || true
  ip netns del $HUB 2> /dev/null || true
  ip netns add $HUB
  modprobe -q br_netfilter 2> /dev/null || true # it may be built in, or already loaded if modprobe isn't allowed
  inside $HUB sysctl -qw net.ipv4.ip_forward=1
  ip link add $HUB-hub type veth peer name host netns $HUB
  ip addr add $HOST_IP peer $HUB_IP dev $HUB-hub
  ip link set $HUB-hub up
  # Packets for a node that is off vanish in the interface "void", without an error for their sender.
  inside $HUB ip -batch - << BATCH
link set lo up
addr add $HUB_IP peer $HOST_IP dev host
link set host up
link add void type bridge
link set void arp off up
BATCH
  local net
  for net in "${LAB_NETS[@]}"; do
    ip route replace "$net" via $HUB_IP
    inside $HUB ip route add "$net" dev void
  done
  # The hub's kube-proxy is the lab's load balancer. These rules keep it from hiding the client from NetworkPolicies.
  inside $HUB nft -f - << RULES
table ip clients {
  chain keep-address {
    type nat hook postrouting priority 90
    ip saddr $HOST_IP snat to $HOST_IP
    ip saddr $OUTSIDE_IP snat to $OUTSIDE_IP
  }
}
RULES
  link_to_hub outside $OUTSIDE $OUTSIDE_IP
  for net in $NODE_NET $BALANCER_NET; do inside $OUTSIDE ip route add "$net" via $HUB_IP; done
}

# The link to the outside is created last, so an interrupted run starts again.
has_hub() { inside $OUTSIDE ip route get "${BALANCER_NET%/*}" > /dev/null 2>&1; }

# The kubelet changes these settings for the whole machine. stop.sh restores them.
remember_sysctls() {
  [ -s run/sysctl.before ] || sysctl vm.overcommit_memory vm.panic_on_oom kernel.panic kernel.panic_on_oops \
    kernel.keys.root_maxkeys kernel.keys.root_maxbytes > run/sysctl.before
}

# The folder is a shared mount, so that running nodes see the disks that provisioner.py mounts in it later.
mount_volumes() {
  mountpoint -q "$VOLUMES" || mount --bind --make-shared "$VOLUMES" "$VOLUMES"
  local disk
  for disk in "$VOLUMES"/*/*.xfs; do
    [ ! -e "$disk" ] || mountpoint -q "${disk%.xfs}" || mount -o loop "$disk" "${disk%.xfs}"
  done
}

# Pods are evicted from a silent node after 40 + 60 s. With Kubernetes' defaults, tests would wait 50 + 300 s.
start_api_server() {
  local etcd=http://127.0.0.1:2379
  start_in_hub etcd etcd --data-dir "$CLUSTER/etcd" --listen-client-urls $etcd --advertise-client-urls $etcd \
    --listen-peer-urls http://127.0.0.1:2380 --unsafe-no-fsync
  start_in_hub kube-apiserver bin/kube-apiserver --etcd-servers=$etcd --advertise-address=$HUB_IP --secure-port=6443 \
    --service-cluster-ip-range=$SERVICE_NET --client-ca-file="$PKI/ca.crt" --tls-cert-file="$PKI/apiserver.crt" \
    --tls-private-key-file="$PKI/apiserver.key" --service-account-key-file="$PKI/service-accounts.crt" \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-account-signing-key-file="$PKI/service-accounts.key" --kubelet-client-certificate="$PKI/admin.crt" \
    --kubelet-client-key="$PKI/admin.key" --kubelet-certificate-authority="$PKI/ca.crt" \
    --kubelet-preferred-address-types=InternalIP --authorization-mode=Node,RBAC \
    --enable-admission-plugins=NodeRestriction --allow-privileged=true \
    --default-not-ready-toleration-seconds=60 --default-unreachable-toleration-seconds=60
  start_server socat socat TCP-LISTEN:6443,bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=128 TCP:$HUB_IP:6443,nodelay
}

# The controllers' default of 20 requests a second delays every test that follows the deletion of a namespace.
start_controllers() {
  local admin=$PKI/admin.kubeconfig
  start_in_hub kube-controller-manager bin/kube-controller-manager --kubeconfig="$PKI/controller-manager.kubeconfig" \
    --root-ca-file="$PKI/ca.crt" --service-account-private-key-file="$PKI/service-accounts.key" \
    --use-service-account-credentials --leader-elect=false --secure-port=0 --node-monitor-grace-period=40s \
    --kube-api-qps=200 --kube-api-burst=400
  start_in_hub kube-scheduler bin/kube-scheduler --kubeconfig="$PKI/scheduler.kubeconfig" --leader-elect=false \
    --secure-port=0
  start_in_hub kube-proxy bin/kube-proxy --config=etc/hub-proxy.yaml
  start_in_hub labdns $PYTHON "$HERE/labdns.py" "$admin" $HUB_IP
  start_in_hub provisioner $PYTHON "$HERE/provisioner.py" "$admin" "$VOLUMES"
  start_in_hub balancer $PYTHON "$HERE/balancer.py" "$admin" $BALANCER_NET
}

# An NFS server in user space that exports $LAB_HOME/nfs/export as /export. sbin/mount and nfs/fnfs mount it for pods.
start_nfs() {
  mkdir -p nfs/export nfs/state
  chmod 777 nfs/export
  # The folders of examples/stacks, for the user of the pods. cluster-on-nfs has enough of them for a fourth shard.
  install -d -o 999 -g 999 nfs/export/{redis,zookeeper} nfs/export/redis/orders-{0,1,2,3}-{0,1}
  start_in_hub rpcbind rpcbind -f -h $HUB_IP
  wait_for 30 rpcbind listens $HUB_IP 111
  start_in_hub ganesha ganesha.nfsd -F -f etc/ganesha.conf -L "$L/log/ganesha-server.log" \
    -p "$L/run/ganesha.pidfile" -N NIV_EVENT
}

refuse_clashes
alive kube-apiserver || stage "starting the control plane"
has_hub || make_hub
make_control_plane_identities
remember_sysctls
mount_volumes
start_api_server
start_nfs

[ -n "$(all_nodes)" ] || for node in "${FIRST_NODES[@]}"; do create_node "$node"; done
mapfile -t nodes < <(all_nodes)
stage "bringing up the nodes ${nodes[*]}"
for node in "${nodes[@]}"; do
  # A node only reads its configuration when it boots.
  grep -qsx "syncFrequency: $SYNC_FREQUENCY" "$CLUSTER/nodes/$node/etc/kubelet.yaml" || shut_down "$node"
  boot "$node"
  heal "$node"
done

wait_for 120 "the API server" lab_kubectl get --raw /readyz
lab_kubectl apply -f etc/base.yaml > log/base.log 2>&1 \
  || refuse RI6006 1 "The API server refused the lab's own objects: $(< log/base.log)"
start_controllers
stage "waiting for the nodes"
for node in "${nodes[@]}"; do wait_until_ready "$node"; done
wait_for 60 "the default service account" lab_kubectl get serviceaccount default
touch run/started
stage "up in ${SECONDS}s: export KUBECONFIG=$L/kubeconfig"
