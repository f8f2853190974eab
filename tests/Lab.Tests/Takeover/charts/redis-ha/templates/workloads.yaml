{{- define "ha.ports" }}
    - { name: tcp-server, port: 6379, targetPort: redis }
    - { name: tcp-sentinel, port: 26379, targetPort: sentinel }
{{- end }}
{{- define "ha.container" }}
          image: {{ .Values.global.image }}
          env: [ { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: {{ template "name" . }}, key: auth } } } ]
          volumeMounts: [ { name: data, mountPath: /data }, { name: scripts, mountPath: /scripts } ]
{{- end }}
{{- $name := include "name" . }}
{{- $proxies := print "release: " .Release.Name ", app: redis-ha-haproxy" }}
apiVersion: v1
kind: Service
metadata: {{ template "metadata" . }}
spec:
  clusterIP: None
  selector: { {{ template "selector" . }} }
  ports: {{ template "ha.ports" }}
{{- range until (int .Values.pods) }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-announce-{{ . }}, labels: { {{ template "labels" $ }} } }
spec:
  publishNotReadyAddresses: true
  selector: { {{ template "selector" $ }}, statefulset.kubernetes.io/pod-name: {{ $name }}-server-{{ . }} }
  ports: {{ template "ha.ports" }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }}-server, labels: { {{ template "labels" . }} } }
spec:
  replicas: {{ .Values.pods }}
  serviceName: {{ $name }}
  updateStrategy: { type: RollingUpdate }
  selector: { matchLabels: { {{ template "selector" . }} } }
  volumeClaimTemplates:
    - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: {{ template "claim" }} }
  template:
    metadata: { labels: { {{ template "selector" . }} } }
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 3
      volumes: [ { name: scripts, configMap: { name: {{ $name }}-configmap } } ]
      initContainers:
        - name: config-init
          command: [ sh, /scripts/init.sh ]
          {{- template "ha.container" . }}
      containers:
        - name: redis
          command: [ redis-server, /data/conf/redis.conf ]
          ports: [ { name: redis, containerPort: 6379 } ]
          {{- include "probes" "redis-cli -e PING" | nindent 10 }}
          {{- template "ha.container" . }}
        - name: sentinel
          command: [ redis-server, /data/conf/sentinel.conf, --sentinel ]
          ports: [ { name: sentinel, containerPort: 26379 } ]
          {{- include "probes" "env -u REDISCLI_AUTH redis-cli -e -p 26379 PING" | nindent 10 }}
          {{- template "ha.container" . }}
        - name: split-brain-fix
          command: [ sh, /scripts/watch-role.sh ]
          {{- template "ha.container" . }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-haproxy, labels: { {{ template "labels" . }} } }
spec:
  selector: { {{ $proxies }} }
  ports: [ { name: tcp-haproxy, port: 6379, targetPort: redis } ]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ $name }}-haproxy, labels: { {{ template "labels" . }} } }
spec:
  replicas: 1
  strategy: { type: RollingUpdate }
  selector: { matchLabels: { {{ $proxies }} } }
  template:
    metadata: { labels: { {{ $proxies }} } }
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 1
      volumes: [ { name: scripts, configMap: { name: {{ $name }}-configmap } } ]
      containers:
        - name: haproxy
          command: [ haproxy, -W, -f, /scripts/haproxy.cfg ]
          ports: [ { name: redis, containerPort: 6379 } ]
          # Until its first checks, HAProxy also sends clients to replicas, and they stay there.
          readinessProbe: { tcpSocket: { port: redis }, initialDelaySeconds: 5, periodSeconds: 3 }
          image: docker.io/lab/haproxy:default
          env: [ { name: PASSWORD, valueFrom: { secretKeyRef: { name: {{ $name }}, key: auth } } } ]
          volumeMounts: [ { name: scripts, mountPath: /scripts } ]
