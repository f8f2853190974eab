{{- $name := include "name" . }}
{{- $pods := mul 3 (add1 .Values.replicasPerShard) }}
{{- template "bitnami.objects" . }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-scripts, labels: { {{ template "labels" . }} } }
data:
  cli.sh: |
    export REDISCLI_AUTH=$(cat /secret/redis-password)
    exec redis-cli "$@"
  create.sh: |
    for number in $(seq 0 {{ sub $pods 1 }}); do
      host={{ $name }}-$number.{{ template "podDomain" . }}
      until timeout 3 sh /scripts/cli.sh -h "$host" PING; do sleep 1; done
      set -- "$@" "$(getent hosts "$host" | cut -d ' ' -f 1):6379"
    done
    sh /scripts/cli.sh --cluster create "$@" --cluster-replicas {{ .Values.replicasPerShard }} --cluster-yes
  redis.sh: |
    if [ "$(hostname)" = {{ $name }}-0 ] && [ ! -e /data/nodes.conf ]; then
      sh /scripts/create.sh &
    fi
    password=$(cat /secret/redis-password)
    exec redis-server --dir /data --appendonly yes --cluster-enabled yes --repl-diskless-sync-delay 0 \
      --shutdown-timeout 1 --requirepass "$password" --masterauth "$password"
---
apiVersion: v1
kind: Service
metadata: {{ template "metadata" . }}
spec:
  selector: { {{ template "selector" . }} }
  ports: {{ template "bitnami.ports" . }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{ template "metadata" . }}
spec:
  replicas: {{ $pods }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: Parallel
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  selector: { matchLabels: { {{ template "selector" . }} } }
  volumeClaimTemplates:
    - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: redis-data }, spec: {{ template "claim" }} }
  template:
    metadata: { labels: { {{ template "labels" . }} } }
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 3
      volumes:
        - { name: scripts, configMap: { name: {{ $name }}-scripts } }
        - { name: secret, secret: { secretName: {{ $name }} } }
      containers:
        - name: {{ $name }}
          image: {{ .Values.global.image }}
          command: [ sh, /scripts/redis.sh ]
          ports: [ { name: redis, containerPort: 6379 }, { name: tcp-redis-bus, containerPort: 16379 } ]
          {{- include "probes" "sh /scripts/cli.sh -e PING" | nindent 10 }}
          volumeMounts:
            - { name: redis-data, mountPath: /data }
            - { name: scripts, mountPath: /scripts }
            - { name: secret, mountPath: /secret }
