#!/bin/sh
# access.sh [REVISION]: gives the running HAProxy the password and the certificate that this pod mounts, without closing
# a connection. With REVISION, it first waits until the kubelet has written this revision. Exits with 1 if HAProxy can't
# use them, and with 2 if something doesn't answer: callers try again.
set -u
# shellcheck source=login.sh
. /etc/redisinfra/login.sh

# COMMAND ANSWER: sends the command, and exits unless the answer matches this pattern.
tell() {
    command -v perl > /dev/null || { printf 'the image of HAProxy needs perl for this change\n'; exit 1; }
    # An empty line ends a command with several lines.
    said=$(printf '%s\n' "$1" | perl -MIO::Socket::UNIX -e '
        my $socket = IO::Socket::UNIX->new(shift) or die "HAProxy does not answer\n";
        my @lines = grep /\S/, <STDIN>;
        print $socket @lines, @lines > 1 ? "\n" : "";
        print <$socket>' "$run/haproxy.sock") || exit 2
    # shellcheck disable=SC2254 # a pattern
    case $said in $2) ;; *) printf '%s\n' "$said"; exit 1 ;; esac
}

await_revision "${1:-}" || exit 2
lock_access
read_login
if ! same "$run/login" "$run/login.new"; then
    tell "set map $run/login.map $(cat "$run/login.map")" ''
    if [ -e "$run/client.pem" ]; then
        tell "$(printf 'set ssl cert %s <<\n' "$run/client.pem"; cat "$run/client.pem")" 'Transaction*'
        tell "commit ssl cert $run/client.pem" '*Success*'
        tell "$(printf 'set ssl ca-file %s <<\n' "$tls/ca.crt"; cat "$tls/ca.crt")" '[Tt]ransaction*'
        tell "commit ssl ca-file $tls/ca.crt" '*Success*'
    fi
fi
confirm_login
