# pki.sh: functions that create the lab's CA, certificates and kubeconfigs. It is sourced, not executed.
# shellcheck shell=bash
PKI=$CLUSTER/pki
NEW_KEY=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)

# make_certificate NAME SUBJECT [OPTION...]: NAME.crt is written last, so an interrupted run starts again
make_certificate() {
  local file=$PKI/$1 output
  [ -s "$file.crt" ] && return 0
  output=$(openssl req -x509 "${NEW_KEY[@]}" -keyout "$file.key" -out "$file.new" -days 3650 -subj "$2" "${@:3}" 2>&1) \
    || refuse RI6006 1 "openssl couldn't create the certificate $1: $output"
  mv "$file.new" "$file.crt"
}

# make_identity NAME SUBJECT [ALTERNATIVE-NAMES]: a certificate of the lab's CA, and NAME.kubeconfig with it
make_identity() {
  make_certificate "$1" "$2" -CA "$PKI/ca.crt" -CAkey "$PKI/ca.key" -addext basicConstraints=CA:FALSE \
    -addext keyUsage=digitalSignature -addext extendedKeyUsage=serverAuth,clientAuth ${3:+-addext "subjectAltName=$3"}
  write_kubeconfig "$1" "$HUB_IP" "$PKI/$1.kubeconfig"
}

# write_kubeconfig USER ADDRESS FILE
write_kubeconfig() (
  umask 077
  cd "$PKI" || exit
  cat > "$3.new" << KUBECONFIG
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://$2:6443", certificate-authority-data: $(base64 -w0 ca.crt)}}]
users: [{name: $1, user: {client-certificate-data: $(base64 -w0 "$1.crt"), client-key-data: $(base64 -w0 "$1.key")}}]
contexts: [{name: lab, context: {cluster: lab, user: $1}}]
current-context: lab
KUBECONFIG
  mv "$3.new" "$3"
)

make_control_plane_identities() {
  local service=kubernetes.default
  mkdir -p "$PKI"
  make_certificate ca /CN=lab-ca
  make_certificate service-accounts /CN=service-accounts
  make_identity apiserver /CN=kube-apiserver "DNS:kubernetes,DNS:$service,DNS:$service.svc,\
DNS:$service.svc.cluster.local,DNS:localhost,IP:10.96.0.1,IP:127.0.0.1,IP:$HUB_IP"
  make_identity admin /O=system:masters/CN=admin
  make_identity controller-manager /CN=system:kube-controller-manager
  make_identity scheduler /CN=system:kube-scheduler
  make_identity proxy /CN=system:kube-proxy
  write_kubeconfig admin 127.0.0.1 "$L/kubeconfig"
}
