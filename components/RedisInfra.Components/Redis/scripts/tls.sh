# shellcheck shell=sh
# Functions for ports and certificates, which can change while the server runs. Load common.sh first.
#
# The pod mounts the files ports ("plain", "tls" or both, and "mutual" if clients need a certificate), internal (what
# servers use among themselves: "plain" or "tls"), and with TLS also tls.crt, tls.key and ca.crt. Servers read
# certificates from this folder:
tls=/run/redisinfra/tls

# The time after which all pods have a new Secret, in seconds.
spread=150

same() { [ "$(cat "$1" 2>/dev/null)" = "$(cat "$2" 2>/dev/null)" ]; }

# Notes how cli.sh connects to the server in this pod. Call it when the server has taken up the mounted files.
note_login() {
    # shellcheck disable=SC2154 # common.sh sets access
    cat "$access/internal" > /run/redisinfra/internal
    cat "$access/admin" > /run/redisinfra/admin
}

# Prints the folder with one version of the mounted files. The kubelet replaces it as a whole.
mounted() { (cd -P "$access/..data" 2>/dev/null && pwd) || printf '%s\n' "$access"; }

# Copies the mounted certificates. If the certificate and its authority change together, other pods don't know the new
# authority yet. Then both authorities are trusted at once, the new certificate is used later, and at last the old
# authority isn't trusted any more. Fails while such a change is not complete.
take_certificates() {
    given=$(mounted)
    [ -s "$given/tls.crt" ] || { rm -f "$tls/ca.own" "$tls/since"; return 0; }
    mkdir -p "$tls"
    if [ ! -s "$tls/ca.own" ] || same "$given/ca.crt" "$tls/ca.own" || same "$given/tls.crt" "$tls/tls.crt"; then
        rm -f "$tls/since"
        use_certificate ca.crt ca.own tls.crt tls.key
        return 0
    fi
    [ -s "$tls/since" ] || date +%s > "$tls/since"
    age=$(($(date +%s) - $(cat "$tls/since")))
    printf '%s\n' "$(cat "$given/ca.crt")" "$(cat "$tls/ca.own")" > "$tls/ca.crt"
    [ "$age" -ge "$spread" ] || return 1
    use_certificate tls.crt tls.key
    [ "$age" -ge $((2 * spread)) ] || return 1
    rm -f "$tls/since"
    use_certificate ca.crt ca.own
}

# FILES...: copies them. If the kubelet has just replaced them, nothing is copied, and the next call does it.
use_certificate() {
    for file in ca.crt tls.crt tls.key; do
        cat "$given/$file" > "$tls/$file.new" && [ -s "$tls/$file.new" ] || return 0
    done
    cp "$tls/ca.crt.new" "$tls/ca.own.new"
    for file in "$@"; do mv "$tls/$file.new" "$tls/$file"; done
}

# Prints the address that this member of a Redis Cluster reports: its name to clients, and its IP to other members. The
# file "external" has another name for clients outside of the Kubernetes cluster. With node ports, it also has the ports
# to report, and an IP at which other members find them.
reported() {
    name=$POD_NAME.$REDIS_DOMAIN
    # shellcheck disable=SC2154 # common.sh sets it
    ip=$(cat "$stable_ip" 2>/dev/null) || ip=$POD_IP
    ports='0 0'
    leaves=
    [ ! -s "$access/external" ] || leaves=yes
    while read -r pod host inner plain secure; do
        [ "$pod" = "$POD_NAME" ] || continue
        name=$host
        ip=${inner:-$ip}
        ports="${plain:-0} ${secure:-0}"
        leaves=
    done < "$access/external"
    if [ -n "$leaves" ] && [ -e /run/redisinfra/transport ]; then
        # This member isn't declared any more. Clients need its address until its slots have moved.
        while read -r word value; do
            case $word in cluster-announce-*) printf '%s %s\n' "$word" "$value" ;; esac
        done < /run/redisinfra/transport
        return 0
    fi
    printf 'cluster-announce-hostname %s\ncluster-announce-ip %s\n' "$name" "$ip"
    printf 'cluster-announce-port %s\ncluster-announce-tls-port %s\n' "${ports% *}" "${ports#* }"
    bus=16379
    [ "$ip" = "$POD_IP" ] || bus=$(cat /run/redisinfra/bus)
    printf 'cluster-announce-bus-port %s\n' "$bus"
}

# PORT: prints the directives for ports and encryption. PORT is the one for plain text; TLS has the next one. A server
# that never had TLS gets no directive for it, because its image may not support it.
transport() {
    plain=0
    secure=0
    clients=optional
    for one in $(cat "$access/ports"); do
        case $one in
            plain) plain=$1 ;;
            tls) secure=$(($1 + 1)) ;;
            mutual) clients=yes ;;
        esac
    done
    printf 'port %s\n' "$plain"
    among=no
    if [ -d "$tls" ]; then
        [ "$(cat "$access/internal")" != tls ] || among=yes
        printf 'tls-cert-file %s\ntls-key-file %s\ntls-ca-cert-file %s\ntls-auth-clients %s\n' \
            "$tls/tls.crt" "$tls/tls.key" "$tls/ca.crt" "$clients"
        printf 'tls-port %s\ntls-replication %s\n' "$secure" "$among"
    fi
    [ -e "$access/external" ] || return 0
    [ ! -d "$tls" ] || printf 'tls-cluster %s\n' "$among"
    reported
    while read -r word value; do
        [ "$word" = cluster-preferred-endpoint-type ] || continue
        # Certificates contain names, but no addresses of pods.
        if [ "$among" = yes ] || [ -s "$access/external" ]; then value=hostname; fi
        printf '%s %s\n' "$word" "$value"
    done < /etc/redisinfra/redis.conf
}

# PORT: prints all that a server must take up again when it changes.
transport_state() {
    [ ! -s "$stable_ip" ] || printf '%s\n' "$(cat "$stable_ip")"
    transport "$1"
    [ ! -d "$tls" ] || cat "$tls/ca.crt" "$tls/tls.crt"
}
