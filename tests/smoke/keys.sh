#!/bin/bash
# keys.sh write|read|delete [DEPLOYMENT...]: does that with 100 keys in each deployment, through its Service.
# Without a name, it uses all Redis deployments. It fails unless each key gets the expected answer.
set -euo pipefail
step=$1
deployments=${*:2}
kubectl=(kubectl --namespace smoke)

# for_each_key TEXT: prints a line for each key, with the key's number in place of &.
for_each_key() { seq 100 | sed "s/.*/$1/"; }

case $step in
  write) command='SET app:& value-&' answer=OK ;;
  read) command='GET app:&' answer='value-&' ;;
  delete) command='DEL app:&' answer=1 ;;
esac

# send DEPLOYMENT: sends the commands of the standard input, and prints the answers.
send() {
  local secret=$1-users entry=app options password
  case $1 in
    cluster | valkey) options=(-p 6380 --tls --insecure --user app -c) ;;
    sentinel | standalone) options=(-p 6380 --tls --insecure --user app) ;;
    plain) secret=plain-auth entry=password options=(-p 6379 -c) ;;
    twemproxy) secret=twemproxy-auth entry=password options=(-p 22121 --tls --insecure) ;;
  esac
  password=$("${kubectl[@]}" get secret "$secret" -o "jsonpath={.data.$entry}" | base64 -d)
  "${kubectl[@]}" exec --stdin standalone-0 -c redis -- \
    "${ENGINE:-redis}-cli" -h "$1" "${options[@]}" --no-auth-warning --pass "$password" | sed '/^-> Redirected/d'
}

for deployment in ${deployments:-cluster plain sentinel standalone twemproxy valkey}; do
  echo "$step: $deployment"
  for_each_key "$command" | send "$deployment" | diff <(for_each_key "$answer") -
done
