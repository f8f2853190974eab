# shellcheck shell=sh
# The password and the certificate with which HAProxy checks the members.
# shellcheck source=../../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
# shellcheck source=../../../Redis/scripts/tls.sh
. /etc/redisinfra/tls.sh
run=/run/redisinfra
umask 077

# Writes the files that HAProxy reads at its start: login.map, and client.pem if this pod mounts a certificate.
read_login() {
    note_revision "$run/access.new"
    printf 'password %s\n' "$(cat "$access/proxy")" > "$run/login.map"
    take_certificates || :
    [ ! -d "$tls" ] || printf '%s\n' "$(cat "$tls/tls.crt")" "$(cat "$tls/tls.key")" > "$run/client.pem"
    cat "$run/login.map" "$run/client.pem" "$tls/ca.crt" > "$run/login.new" 2>/dev/null || :
}

# Notes that HAProxy uses what was read.
confirm_login() {
    mv "$run/login.new" "$run/login"
    mv "$run/access.new" "$run/access"
}
