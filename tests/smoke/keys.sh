#!/bin/bash
# keys.sh write|read: writes a key to each Redis deployment with TLS, or reads it, through its Service.
set -euo pipefail
step=$1

check() { # SERVICE PORT SECRET KEY-IN-SECRET [OPTIONS...]
  local cli=(kubectl exec standalone-0 -c redis -- "${ENGINE:-redis}-cli" --tls --insecure --no-auth-warning
    -h "$1" -p "$2" --pass "$(kubectl get secret "$3" -o "jsonpath={.data.$4}" | base64 -d)" "${@:5}")
  [ "$step" = read ] || "${cli[@]}" SET app:smoke "$1"
  "${cli[@]}" GET app:smoke | grep -x "$1"
}

check cluster 6380 cluster-users app --user app -c
check sentinel 6380 sentinel-users app --user app
check standalone 6380 standalone-users app --user app
check twemproxy 22121 twemproxy-auth password
