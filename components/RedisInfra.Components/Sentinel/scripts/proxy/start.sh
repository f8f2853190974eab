#!/bin/sh
# Runs HAProxy. Beside it, a loop gives it a new password or certificate, also while nobody runs an update.
set -eu
# shellcheck source=login.sh
. /etc/redisinfra/login.sh

read_login
confirm_login
while sleep 5 && kill -0 $$; do
    if is_outdated || [ -e "$tls/since" ]; then sh /etc/redisinfra/access.sh || :; fi
done &
export any
exec haproxy -db -f /etc/redisinfra/haproxy.cfg
