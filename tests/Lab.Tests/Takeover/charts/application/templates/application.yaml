{{- $name := include "name" . }}
apiVersion: v1
kind: ConfigMap
metadata: {{ template "metadata" . }}
data: { REDIS_HOST: {{ .Release.Name }}-redis-master }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{ template "metadata" . }}
spec:
  replicas: 1
  selector: { matchLabels: { {{ template "selector" . }} } }
  template:
    metadata: { labels: { {{ template "labels" . }} } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: application
          image: {{ .Values.global.image }}
          command: [ sleep, infinity ]
          # The application keeps the Service and the Secret of the dependency, also when the dependency is disabled.
          envFrom: [ { configMapRef: { name: {{ $name }} } } ]
          env:
            - name: REDISCLI_AUTH
              valueFrom: { secretKeyRef: { name: {{ .Release.Name }}-redis, key: redis-password } }
          startupProbe:
            exec: { command: [ sh, -c, redis-cli -e -h $REDIS_HOST INCR starts ] }
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 150
