{{- $name := include "name" . }}
{{- $domain := include "podDomain" . }}
{{- template "bitnami.objects" . }}
{{- if .Values.tls }}
{{- /* The certificate also has the names of the deployment "orders", so clients needn't trust another CA. */}}
{{- $services := print .Release.Namespace ".svc" }}
{{- $hosts := list (print $name "-master") (print "*." $services) (print "*." $services ".cluster.local") }}
{{- $hosts = append $hosts (print "*.orders-nodes." $services ".cluster.local") }}
{{- $ca := genCA "shop" 365 }}
{{- $certificate := genSignedCert $name nil $hosts 365 $ca }}
---
apiVersion: v1
kind: Secret
metadata: { name: {{ $name }}-crt, labels: { {{ template "labels" . }} } }
type: kubernetes.io/tls
{{- /* An upgrade keeps the certificate. */}}
{{- with lookup "v1" "Secret" .Release.Namespace (print $name "-crt") }}
data: {{ toJson .data }}
{{- else }}
data:
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-scripts, labels: { {{ template "labels" . }} } }
data:
  redis.conf: |
    dir /data
    appendonly yes
    save ""
    repl-diskless-sync-delay 0
    shutdown-timeout 1
    rename-command FLUSHALL ""
    rename-command FLUSHDB ""
    {{- if .Values.tls }}
    port 0
    tls-port 6379
    tls-replication yes
    tls-auth-clients no
    tls-cert-file /tls/tls.crt
    tls-key-file /tls/tls.key
    tls-ca-cert-file /tls/ca.crt
    {{- end }}
    {{- range .Values.users }}
    user {{ . }}
    {{- end }}
  cli.sh: |
    export REDISCLI_AUTH=$(cat /secret/redis-password)
    exec redis-cli {{ if .Values.tls }}--tls --cacert /tls/ca.crt {{ end }}"$@"
  variables.sh: |
    password=$(cat /secret/redis-password)
    self=$(hostname).{{ $domain }}
    {{- if .Values.sentinel }}
    # At every start, the container follows whichever Sentinel is behind the Service of the clients.
    master=$(timeout 3 sh /scripts/cli.sh -h {{ $name }} -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster | head -1)
    # Without an answer, it takes the master from the files of its last start, and fails if these name none.
    if [ -z "$master" ] && [ -e /sentinel/sentinel.conf ]; then
      master=$(grep '^sentinel monitor' /sentinel/sentinel.conf | cut -d ' ' -f 4)
      [ -n "$master" ] || exit 1
    fi
    master=${master:-{{ $name }}-node-0.{{ $domain }}}
    {{- else }}
    master={{ $name }}-master-0.{{ $domain }}
    {{- end }}
  redis.sh: |
    . /scripts/variables.sh
    [ "$master" = "$self" ] || set -- --replicaof "$master" 6379
    # The file is only included, so CONFIG REWRITE fails, and a restart resets all settings.
    exec redis-server --include /scripts/redis.conf --requirepass "$password" --masterauth "$password" \
      --replica-announce-ip "$self" "$@"
  sentinel.sh: |
    . /scripts/variables.sh
    until getent hosts "$master"; do sleep 1; done
    cat > /sentinel/new.conf << END
    requirepass $password
    sentinel myid $(hostname | sha1sum | cut -c 1-40)
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $self
    sentinel monitor mymaster $master 6379 2
    sentinel auth-pass mymaster $password
    sentinel down-after-milliseconds mymaster 60000
    END
    mv /sentinel/new.conf /sentinel/sentinel.conf
    exec redis-server /sentinel/sentinel.conf --sentinel
