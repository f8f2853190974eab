#!/bin/bash
# start.sh: starts the lab, a single-node Kubernetes in the network namespace "k8s". Running parts aren't
# restarted. The kubeconfig for this machine is $LAB_HOME/kubeconfig (https://127.0.0.1:6443).
set -eu
. "$(dirname "$0")/common.sh"
"$HERE/check.sh"
[ -e "$L/bin/kubelet" ] || refuse RI6005 1 "there is no lab in $L, but start.sh needs one. Run redisinfra lab up."
lock
STAGES=5
cd "$L"
mkdir -p run log etcd containerd/root cni/net.d cni/cache kubelet kubelet-plugins pv

# run_in_lab NAME COMMAND...: starts a server in the namespace, unless it is already running
run_in_lab() {
  local name=$1
  shift
  alive "$name" && return 0
  # shellcheck disable=SC2086 # IN_NETNS is a command with arguments
  setsid $IN_NETNS nice -n 5 "$@" > "log/$name.log" 2>&1 < /dev/null 9>&- &
  echo $! > "run/$name.pid"
}

listens() { (exec 3<> "/dev/tcp/$1/$2") 2> /dev/null; }

refuse_clashes() {
  local owner
  owner=$(cat $OWNER_FILE 2> /dev/null || true)
  if [ -n "$owner" ] && [ "$owner" != "$L" ] && (L=$owner && alive kube-apiserver); then
    refuse RI6002 1 "a lab runs in $owner, but only one can run. Stop it (LAB_HOME=$owner redisinfra lab down)."
  fi
  alive socat || ! listens 127.0.0.1 6443 || refuse RI6002 1 \
    "another program listens on 127.0.0.1:6443, but the lab's API server needs this port. Stop it (ss -ltnp)."
  echo "$L" > $OWNER_FILE
}

# Removes files that are wrong after a reboot: process ids, the state of containers, and addresses of pods.
forget_last_boot() {
  local boot
  boot=$(cat /proc/sys/kernel/random/boot_id)
  if [ -s run/boot ] && [ "$(cat run/boot)" != "$boot" ]; then
    rm -rf --one-file-system run/*.pid run/containerd run/*.sock run/sysctl.before cni/ipam
  fi
  echo "$boot" > run/boot
}

# Addresses: node 10.250.0.2, this machine 10.250.0.1, pods 10.244.0.0/24, services 10.96.0.0/16, load balancers
# 10.251.0.0/24, a client outside of the cluster 10.250.0.3.
make_network() {
  # removes the name of a namespace that no longer exists, for example from a stopped container
  [ ! -e /run/netns/$NETNS ] || $IN_NETNS true 2> /dev/null || rm -f /run/netns/$NETNS
  if ! $IN_NETNS ip link show k8s-n > /dev/null 2>&1; then
    [ -e /run/netns/$NETNS ] || ip netns add $NETNS
    ip link del k8s-h 2> /dev/null || true
    ip link add k8s-h type veth peer name k8s-n
    ip link set k8s-n netns $NETNS
  fi
  ip addr replace $HOST_IP/24 dev k8s-h
  ip link set k8s-h up
  $IN_NETNS ip link set lo up
  $IN_NETNS ip addr replace $NODE_IP/24 dev k8s-n
  $IN_NETNS ip link set k8s-n up
  # Pods are reached through the node. If the namespace doesn't exist, packets to them must not leave this machine.
  local net
  for net in $NODE_NET $POD_NET $SERVICE_NET $BALANCER_NET; do ip route replace blackhole $net metric 4000; done
  for net in $POD_NET $SERVICE_NET $BALANCER_NET; do ip route replace $net via $NODE_IP dev k8s-h; done
  # inside the node, a route to services, so that the rules of kube-proxy apply to local processes too
  $IN_NETNS ip link show svc0 > /dev/null 2>&1 || $IN_NETNS ip link add svc0 type bridge
  $IN_NETNS ip link set svc0 up
  for net in $SERVICE_NET $BALANCER_NET; do $IN_NETNS ip route replace $net dev svc0; done
  modprobe -q br_netfilter 2> /dev/null || true # it may be built in, or already loaded if modprobe isn't allowed
  $IN_NETNS sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
}

# The client outside of the cluster has its own link to the node, and no default route.
make_outside() {
  if ! $IN_OUTSIDE ip link show k8s-o > /dev/null 2>&1; then
    ip netns del $OUTSIDE_NETNS 2> /dev/null || true
    ip netns add $OUTSIDE_NETNS
    $IN_NETNS ip link del k8s-o 2> /dev/null || true
    $IN_NETNS ip link add k8s-o type veth peer name k8s-o netns $OUTSIDE_NETNS
  fi
  $IN_NETNS ip addr replace $NODE_IP peer $OUTSIDE_IP dev k8s-o
  $IN_NETNS ip link set k8s-o up
  $IN_OUTSIDE ip link set lo up
  $IN_OUTSIDE ip addr replace $OUTSIDE_IP peer $NODE_IP dev k8s-o
  $IN_OUTSIDE ip link set k8s-o up
  $IN_OUTSIDE ip route replace $BALANCER_NET via $NODE_IP
}

# the kubelet changes these for the whole machine; stop.sh restores them
remember_sysctls() {
  [ -s run/sysctl.before ] || sysctl vm.overcommit_memory vm.panic_on_oom kernel.panic kernel.panic_on_oops \
    kernel.keys.root_maxkeys kernel.keys.root_maxbytes > run/sysctl.before
}

# An NFS server in user space that exports $LAB_HOME/nfs/export as /export. sbin/mount and nfs/fnfs mount it for pods.
start_nfs() {
  mkdir -p nfs/export nfs/state
  chmod 777 nfs/export
  run_in_lab rpcbind rpcbind -f -h $NODE_IP
  wait_for 10 rpcbind $IN_NETNS bash -c "exec 3<> /dev/tcp/$NODE_IP/111"
  run_in_lab ganesha ganesha.nfsd -F -f etc/ganesha.conf -L "$L/log/ganesha-server.log" \
    -p "$L/run/ganesha.pidfile" -N NIV_EVENT
}

start_containerd() {
  run_in_lab containerd containerd -c etc/containerd.toml -l info
  wait_for 30 containerd ctr version
  local image redis=$REDIS_IMAGE
  for image in img/*.tar; do
    # The file is newer than the stamp when install.sh has made another image.
    if [ "$image" -nt "${image%.tar}.imported" ] \
      || ! tar -xOf "$image" manifest.json | grep -qFf <(ctr -n k8s.io images ls -q); then
      ctr -n k8s.io images import "$image" > /dev/null
      touch "${image%.tar}.imported"
    fi
  done
  [ -e img/redis.tar ] || redis=$OLD_REDIS_IMAGE
  use_as_default "$redis" Redis
  [ ! -e img/valkey.tar ] || use_as_default "$VALKEY_IMAGE" Valkey
  use_as_default "$HAPROXY_IMAGE" HaProxy
  use_as_default "$EXPORTER_IMAGE" RedisExporter
  use_as_default "$ZOOKEEPER_IMAGE" Zookeeper
  use_as_default "$AGENT_IMAGE" Agent
  [ ! -e img/rclone.tar ] || use_as_default "$RCLONE_IMAGE" Rclone
}

# use_as_default IMAGE CONSTANT: gives an image the name of a default image, because the lab has no registry to pull
# that from. containerd finds a name with a digest without its tag.
use_as_default() {
  local images=$HERE/../../components/RedisInfra.Components/Common/Images.cs name
  name=$(tr -d '\n' < "$images" | grep -oP "string $2 =\s*\"\K[^\"]+" | sed 's/:[^@]*@/@/')
  ctr -n k8s.io images tag --force "$1" "$name" > /dev/null
}

start_control_plane() {
  local etcd=http://127.0.0.1:2379
  run_in_lab etcd etcd --data-dir "$L/etcd" --listen-client-urls $etcd --advertise-client-urls $etcd \
    --listen-peer-urls http://127.0.0.1:2380 --unsafe-no-fsync
  run_in_lab kube-apiserver bin/kube-apiserver --etcd-servers=$etcd --advertise-address=$NODE_IP --secure-port=6443 \
    --service-cluster-ip-range=$SERVICE_NET --client-ca-file=pki/ca.crt --tls-cert-file=pki/apiserver.crt \
    --tls-private-key-file=pki/apiserver.key --service-account-key-file=pki/sa.pub \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-account-signing-key-file=pki/sa.key --kubelet-client-certificate=pki/admin.crt \
    --kubelet-client-key=pki/admin.key --kubelet-certificate-authority=pki/ca.crt \
    --kubelet-preferred-address-types=InternalIP --authorization-mode=Node,RBAC \
    --enable-admission-plugins=NodeRestriction --allow-privileged=true
  wait_for 60 "the API server" $IN_NETNS kubectl --kubeconfig etc/admin-ns.kubeconfig get --raw /readyz
  run_in_lab kube-controller-manager bin/kube-controller-manager --kubeconfig=etc/kcm.kubeconfig \
    --root-ca-file=pki/ca.crt --service-account-private-key-file=pki/sa.key --use-service-account-credentials \
    --cluster-cidr=$POD_NET --leader-elect=false --bind-address=127.0.0.1
  run_in_lab kube-scheduler bin/kube-scheduler --kubeconfig=etc/scheduler.kubeconfig --leader-elect=false \
    --bind-address=127.0.0.1
}

start_node() {
  local socket=unix://$L/run/containerd.sock
  # sbin comes first because of the mount in it
  run_in_lab kubelet env "PATH=$L/sbin:$PATH" bin/kubelet --config=etc/kubelet.yaml \
    --kubeconfig=etc/kubelet.kubeconfig --container-runtime-endpoint="$socket" \
    --image-service-endpoint="$socket" --hostname-override=lab-node --node-ip=$NODE_IP --root-dir="$L/kubelet" \
    --cert-dir="$L/pki"
  run_in_lab kube-proxy bin/kube-proxy --config=etc/proxy.yaml
  run_in_lab labdns python3 "$HERE/labdns.py" etc/admin-ns.kubeconfig $NODE_IP
  run_in_lab provisioner python3 "$HERE/provisioner.py" etc/admin-ns.kubeconfig "$L/pv"
  run_in_lab policies python3 "$HERE/policies.py" etc/admin-ns.kubeconfig $NODE_IP
  run_in_lab balancer python3 "$HERE/balancer.py" etc/admin-ns.kubeconfig $BALANCER_NET
  if ! alive socat; then # makes the API server reachable at 127.0.0.1:6443 on this machine
    setsid nice socat TCP-LISTEN:6443,bind=127.0.0.1,fork,reuseaddr,nodelay TCP:$NODE_IP:6443,nodelay \
      > log/socat.log 2>&1 < /dev/null 9>&- &
    echo $! > run/socat.pid
  fi
}

# After a restart, the node still has its old status until the first heartbeat, so only a new heartbeat counts.
node_ready() {
  local query='{range .status.conditions[?(@.type=="Ready")]}{.status} {.lastHeartbeatTime}{end}' answer
  answer=$(kubectl get node lab-node -o "jsonpath=$query") || return 1
  [ "${answer%% *}" = True ] && [ "$(date -d "${answer#* }" +%s)" -ge "$1" ]
}

refuse_clashes
forget_last_boot
fresh=0
alive kubelet || fresh=$(date +%s)
stage "network"
make_network
make_outside
"$HERE/mkpki.sh"
remember_sysctls
stage "NFS server and containerd"
start_nfs
start_containerd
stage "API server, controller manager, scheduler"
start_control_plane
stage "kubelet, kube-proxy, DNS, volumes, network policies, load balancers"
start_node
stage "waiting for the node"
export KUBECONFIG=$L/kubeconfig
wait_for 60 "the node" kubectl get node lab-node
kubectl apply -f etc/base.yaml > /dev/null
wait_for 90 "the node" node_ready "$fresh"
wait_for 30 "the default service account" kubectl get serviceaccount default
echo "lab: up in ${SECONDS}s: export KUBECONFIG=$L/kubeconfig"
