{{- $name := include "name" . }}
{{- template "serviceAccount" . }}
{{- template "disruptionBudget" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ template "metadata" . }}
rules: [ { apiGroups: [ "" ], resources: [ endpoints ], verbs: [ get ] } ]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ template "metadata" . }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects: [ { kind: ServiceAccount, name: {{ $name }} } ]
---
apiVersion: v1
kind: Secret
metadata: {{ template "metadata" . }}
data: { auth: {{ b64enc .Values.global.password }} }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-configmap, labels: { {{ template "labels" . }} } }
data:
  functions.sh: |
    # Servers and Sentinels only know each other by the IPs of the Services that lead to single pods.
    announced_ip() { until getent hosts "{{ $name }}-announce-$1"; do sleep 1; done | cut -d ' ' -f 1; }
    ask_sentinels() {
      env -u REDISCLI_AUTH timeout 3 redis-cli -h {{ $name }} -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster \
        | head -1
    }
    self=$(announced_ip "${HOSTNAME##*-}")
  init.sh: |
    # The files are on the volume, so a container that restarts keeps what CONFIG REWRITE has written.
    . /scripts/functions.sh
    master=$(ask_sentinels)
    master=${master:-$(announced_ip 0)}
    mkdir -p /data/conf
    cat > /data/conf/redis.conf << END
    dir /data
    save 900 1
    min-replicas-to-write 1
    min-replicas-max-lag 5
    repl-diskless-sync-delay 0
    shutdown-timeout 1
    rename-command FLUSHALL ""
    rename-command FLUSHDB ""
    requirepass $REDISCLI_AUTH
    masterauth $REDISCLI_AUTH
    replica-announce-ip $self
    END
    [ "$master" = "$self" ] || echo "replicaof $master 6379" >> /data/conf/redis.conf
    cat > /data/conf/sentinel.conf << END
    dir /data
    sentinel myid $(hostname | sha1sum | cut -c 1-40)
    sentinel announce-ip $self
    sentinel monitor mymaster $master 6379 2
    sentinel auth-pass mymaster $REDISCLI_AUTH
    sentinel down-after-milliseconds mymaster 10000
    sentinel parallel-syncs mymaster 5
    END
  watch-role.sh: |
    # Restarts a master that the Sentinels don't confirm.
    trap exit TERM
    . /scripts/functions.sh
    while sleep 60 & wait; do
      master=$(ask_sentinels)
      if [ "${master:-$self}" != "$self" ] && [ "$(redis-cli ROLE | head -1)" = master ]; then
        sh /scripts/init.sh
        redis-cli SHUTDOWN
      fi
    done
  haproxy.cfg: |
    global
      maxconn 200
    listen master
      bind :6379
      timeout connect 5s
      timeout check 10s
      timeout client 5m
      timeout server 5m
      option tcp-check
      tcp-check send "AUTH ${PASSWORD}\r\nINFO replication\r\n"
      tcp-check expect string role:master
      {{- range until (int .Values.pods) }}
      server pod{{ . }} {{ $name }}-announce-{{ . }}:6379 check inter 2s fall 1 rise 1
      {{- end }}
