{{- $name := include "name" . }}
{{- $podCounts := dict "master" 1 }}
{{- if .Values.sentinel }}
{{- $podCounts = dict "node" (add1 .Values.replicas) }}
{{- else if .Values.replicas }}
{{- $podCounts = dict "master" 1 "replica" .Values.replicas }}
{{- end }}
{{- range $component, $pods := $podCounts }}
{{- $workload := print $name "-" (replace "replica" "replicas" $component) }}
{{- $selector := print (include "selector" $) ", app.kubernetes.io/component: " $component }}
{{- $labels := print (include "labels" $) ", app.kubernetes.io/component: " $component }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ ternary $name $workload $.Values.sentinel }}, labels: { {{ $labels }} } }
spec:
  selector: { {{ $selector }} }
  ports: {{ template "bitnami.ports" $ }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $workload }}, labels: { {{ $labels }} } }
spec:
  replicas: {{ $pods }}
  serviceName: {{ $name }}-headless
  updateStrategy: { type: RollingUpdate }
  selector: { matchLabels: { {{ $selector }} } }
  volumeClaimTemplates:
    - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: redis-data }, spec: {{ template "claim" }} }
  template:
    metadata: { labels: { {{ $labels }} } }
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 3
      volumes:
        - { name: sentinel, emptyDir: {} }
        - { name: scripts, configMap: { name: {{ $name }}-scripts } }
        - { name: secret, secret: { secretName: {{ $name }} } }
        {{- if $.Values.tls }}
        - { name: tls, secret: { secretName: {{ $name }}-crt } }
        {{- end }}
      containers:
        - name: redis
          image: {{ $.Values.global.image }}
          command: [ sh, /scripts/redis.sh ]
          ports: [ { name: redis, containerPort: 6379 } ]
          {{- include "probes" "sh /scripts/cli.sh -e PING" | nindent 10 }}
          volumeMounts:
            - { name: redis-data, mountPath: /data }
            - { name: scripts, mountPath: /scripts }
            - { name: secret, mountPath: /secret }
            - { name: sentinel, mountPath: /sentinel }
            {{- if $.Values.tls }}
            - { name: tls, mountPath: /tls }
            {{- end }}
        {{- if $.Values.sentinel }}
        - name: sentinel
          image: {{ $.Values.global.image }}
          command: [ sh, /scripts/sentinel.sh ]
          ports: [ { name: redis-sentinel, containerPort: 26379 } ]
          {{- include "probes" "sh /scripts/cli.sh -e -p 26379 PING" | nindent 10 }}
          volumeMounts:
            - { name: scripts, mountPath: /scripts }
            - { name: secret, mountPath: /secret }
            - { name: sentinel, mountPath: /sentinel }
        {{- end }}
{{- end }}
