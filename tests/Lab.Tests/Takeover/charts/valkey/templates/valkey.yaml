{{- $name := include "name" . }}
{{- template "serviceAccount" . }}
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-config, labels: { {{ template "labels" . }} } }
data:
  valkey.conf: |
    dir /data
    protected-mode no
---
apiVersion: v1
kind: Service
metadata: {{ template "metadata" . }}
spec:
  selector: { {{ template "selector" . }} }
  ports: [ { name: tcp, port: 6379, targetPort: tcp } ]
---
apiVersion: apps/v1
kind: Deployment
metadata: {{ template "metadata" . }}
spec:
  replicas: 1
  strategy: { type: RollingUpdate }
  selector: { matchLabels: { {{ template "selector" . }} } }
  template:
    metadata: { labels: { {{ template "selector" . }} } }
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 3
      # There is no PVC, so the data only lasts as long as the pod.
      volumes: [ { name: data, emptyDir: {} }, { name: config, configMap: { name: {{ $name }}-config } } ]
      initContainers:
        - name: {{ $name }}-init
          image: {{ .Values.global.image }}
          command: [ install, -D, /config/valkey.conf, /data/conf/valkey.conf ]
          volumeMounts: [ { name: data, mountPath: /data }, { name: config, mountPath: /config } ]
      containers:
        - name: {{ $name }}
          image: {{ .Values.global.image }}
          command: [ valkey-server, /data/conf/valkey.conf ]
          ports: [ { name: tcp, containerPort: 6379 } ]
          {{- include "probes" "valkey-cli -e PING" | nindent 10 }}
          volumeMounts: [ { name: data, mountPath: /data } ]
