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

# Prints the folder with one version of the mounted files. The kubelet replaces it as a whole.
# shellcheck disable=SC2154 # common.sh sets access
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
