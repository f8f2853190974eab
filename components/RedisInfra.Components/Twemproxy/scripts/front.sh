#!/bin/sh
# front.sh NUMBER: runs HAProxy, and behind it one nutcracker for each accepted password. HAProxy takes over the ports
# from the one with a lower number, which ends with its last client, or after an hour. Then its nutcrackers end, too. At
# 127.0.0.1, for scripts in this pod, there is no TLS. A nutcracker whose password isn't accepted any more ends after a
# minute or two, because it couldn't log in to a shard that restarts.
set -eu
umask 077
# shellcheck source=../../Pods/scripts/common.sh
. /etc/redisinfra/common.sh
run=/run/redisinfra
folder=$run/front-$1
net=127.0.$((1 + $1 % 250))
proxies=
haproxy=
stopping=
trap 'stopping=yes' TERM INT
rm -rf "$folder"
mkdir "$folder"

# NUMBER PASSWORD: prints nutcracker.yml with this password, and with the address NUMBER.
configuration() {
    auth=$(quote "$2")
    while IFS= read -r line; do
        case $line in
            '  listen: '*) printf '  listen: %s.%s:%s\n' "$net" "$1" "${line##*:}" ;;
            '  redis_auth: '*) printf '  redis_auth: %s\n' "$auth" ;;
            *) printf '%s\n' "$line" ;;
        esac
    done < "$run/now/nutcracker.yml"
}

# Each line of this file is the password of a nutcracker in hexadecimal notation, as clients send it.
: > "$folder/passwords"
count=0
while IFS= read -r password || [ -n "$password" ]; do
    count=$((count + 1))
    configuration "$count" "$password" > "$folder/$count.yml"
    printf '\n%s\r\n' "$password" | perl -0777 -ne 'print uc(unpack "H*"), "\n"' >> "$folder/passwords"
    nutcracker -c "$folder/$count.yml" -s "$PROXY_STATS_PORT" -a "$net.$count" -m "$PROXY_MBUF_BYTES" -o '' &
    proxies="$proxies $count:$!"
    printf '%s\n' "$password" > "$folder/$count.password"
done < "$access/password"

accepts() { case " $(cat "$access/ports") " in *" $1 "*) ;; *) return 1 ;; esac; }
certificate=
is_mixed=
# While TLS is switched on, the certificate arrives later.
if accepts tls && { [ -s "$access/tls.crt" ] || ! accepts plain; }; then
    certificate="ssl crt $folder/server.pem"
    printf '%s\n' "$(cat "$access/tls.crt")" "$(cat "$access/tls.key")" > "$folder/server.pem"
    if accepts plain; then is_mixed=yes; fi
    if accepts mutual; then certificate="$certificate ca-file $access/ca.crt verify required"; fi
fi

# PORT [OPTIONS]: prints where clients in other pods connect.
binds() {
    for ip in $(printf '%s' "$POD_IPS" | tr ',' ' '); do
        case $ip in *:*) ip=ipv6@$ip ;; esac
        printf '    bind %s:%s %s\n' "$ip" "$1" "${2:-}"
    done
}

# POOL PORT: prints its frontend and backends. With several passwords, the first command of a client decides. The first
# bytes also show whether a client uses TLS. If it may, its connection goes to the same frontend once more.
pool() {
    printf '\nfrontend %s\n    bind 127.0.0.1:%s\n' "$1" "$2"
    if [ -n "$is_mixed" ]; then
        binds "$2"
        printf '    bind unix@%s/%s %s\n' "$folder" "$1" "$certificate"
    else
        binds "$2" "$certificate"
    fi
    if [ -n "$is_mixed" ] || [ "$count" -gt 1 ]; then
        printf '    tcp-request inspect-delay 5s\n    tcp-request content accept if { req.len gt 0 }\n'
    fi
    [ -z "$is_mixed" ] || printf '    use_backend %s-tls if { req.ssl_hello_type 1 }\n' "$1"
    number=0
    while read -r known; do
        number=$((number + 1))
        [ "$number" -eq 1 ] \
            || printf '    use_backend %s-%s if { req.payload(0,0),hex -m sub %s }\n' "$1" "$number" "$known"
    done < "$folder/passwords"
    printf '    default_backend %s-1\n' "$1"
    [ -z "$is_mixed" ] || printf 'backend %s-tls\n    server tls unix@%s/%s\n' "$1" "$folder" "$1"
    while [ "$number" -gt 0 ]; do
        printf 'backend %s-%s\n    server nutcracker %s.%s:%s\n' "$1" "$number" "$net" "$number" "$2"
        number=$((number - 1))
    done
}

{
    cat << HEAD
global
    log stdout format raw local0 notice
    fd-hard-limit 20000
    hard-stop-after 1h
    stats socket $run/haproxy.sock mode 600 expose-fd listeners

defaults
    mode tcp
    log global
    option clitcpka
    option srvtcpka
    timeout connect 2s
    timeout client 24h
    timeout server 24h

# The metrics of the nutcracker with the current password. Their readers must not use up the connections of clients.
listen metrics
    maxconn 16
    timeout client 5s
    timeout server 5s
    bind 127.0.0.1:$PROXY_STATS_PORT
$(binds "$PROXY_STATS_PORT")
    server nutcracker $net.1:$PROXY_STATS_PORT
HEAD
    while read -r name port; do pool "$name" "$port"; done < "$run/now/served"
} > "$folder/haproxy.cfg"

end() {
    all=$haproxy
    for one in $proxies; do all="$all ${one#*:}"; done
    # shellcheck disable=SC2086 # several processes
    end_all $all
    rm -rf "$folder"
    exit "$1"
}

# ADDRESS: waits until each pool answers there.
await() {
    while read -r _ port; do
        tries=0
        until [ -n "$stopping" ] || redis-cli -h "$1" -p "$port" PING > /dev/null 2>&1; do
            tries=$((tries + 1))
            [ "$tries" -le 100 ] || end 1
            sleep 0.1 &
            wait $! || :
        done
    done < "$run/now/served"
}

while [ "$count" -gt 0 ]; do
    await "$net.$count"
    count=$((count - 1))
done
haproxy -c -f "$folder/haproxy.cfg" > /dev/null || end 1
set -- -db -f "$folder/haproxy.cfg"
if before=$(cat "$run/haproxy.pid" 2>/dev/null) && kill -0 "$before" 2>/dev/null; then
    set -- "$@" -x "$run/haproxy.sock" -sf "$before"
fi
haproxy "$@" &
haproxy=$!
printf '%s\n' "$haproxy" > "$run/haproxy.pid"
# The old HAProxy answers at the same ports until this one has taken over.
has_taken_over() {
    perl -MIO::Socket::UNIX -e '
        alarm 2;
        my $socket = IO::Socket::UNIX->new(shift) or exit 1;
        print $socket "show info\n";
        exit !grep { $_ eq "Pid: $ARGV[0]\n" } <$socket>' "$run/haproxy.sock" "$haproxy"
}
until [ -n "$stopping" ] || has_taken_over; do
    kill -0 "$haproxy" 2>/dev/null || end 1
    sleep 0.1 &
    wait $! || :
done
await 127.0.0.1
: > "$folder/ready"

# Runs once a minute. The clients of a nutcracker that ends must use the new password.
retire() {
    kept=
    for one in $proxies; do
        number=${one%%:*}
        if grep -qxFf "$folder/$number.password" "$access/password"; then
            kept="$kept $one"
        elif [ ! -e "$folder/$number.old" ]; then
            : > "$folder/$number.old"
            kept="$kept $one"
        else
            kill "${one#*:}" 2>/dev/null || :
        fi
    done
    proxies=$kept
}

seconds=0
while [ -z "$stopping" ]; do
    for one in $haproxy $proxies; do kill -0 "${one#*:}" 2>/dev/null || end 0; done
    [ -n "$proxies" ] || end 0
    seconds=$((seconds + 1))
    [ $((seconds % 60)) -ne 0 ] || retire
    sleep 1 &
    wait $! || :
done
end 0
