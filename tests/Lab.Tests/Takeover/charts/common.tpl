{{/* What all charts share. Each chart links to this file. Tests set global.image and global.password. */}}

{{- define "name" }}{{ .Release.Name }}-{{ .Chart.Name }}{{ end }}

{{- define "podDomain" }}{{ template "name" . }}-headless.{{ .Release.Namespace }}.svc.cluster.local{{ end }}

{{- define "selector" -}}
{{- if .Values.legacyLabels -}}
release: {{ .Release.Name }}, app: {{ .Chart.Name }}
{{- else -}}
app.kubernetes.io/instance: {{ .Release.Name }}, app.kubernetes.io/name: {{ .Chart.Name }}
{{- end }}
{{- end }}

{{- define "labels" -}}
{{- $chart := print .Chart.Name "-" .Chart.Version }}
{{- if .Values.legacyLabels -}}
{{ template "selector" . }}, heritage: Helm, chart: {{ $chart }}
{{- else -}}
{{ template "selector" . }}, app.kubernetes.io/managed-by: Helm, helm.sh/chart: {{ $chart }}
{{- end }}
{{- end }}

{{- define "metadata" }}{ name: {{ template "name" . }}, labels: { {{ template "labels" . }} } }{{ end }}

{{- define "claim" }}{ accessModes: [ ReadWriteOnce ], resources: { requests: { storage: 1Gi } } }{{ end }}

{{/* The probes for a shell command. They are rare once the container has started, because they cost CPU time. */}}
{{- define "probes" -}}
{{- $action := printf "exec: { command: [ sh, -c, %q ] }, timeoutSeconds: 10" . -}}
startupProbe: { {{ $action }}, periodSeconds: 2, failureThreshold: 150 }
readinessProbe: { {{ $action }}, periodSeconds: 10 }
livenessProbe: { {{ $action }}, periodSeconds: 30 }
{{- end }}

{{- define "serviceAccount" }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{ template "metadata" . }}
automountServiceAccountToken: false
{{- end }}

{{- define "disruptionBudget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{ template "metadata" . }}
spec: { maxUnavailable: 1, selector: { matchLabels: { {{ template "selector" . }} } } }
{{- end }}

{{/* The objects around the StatefulSets of Bitnami's charts. The policy lets in clients from all namespaces. */}}
{{- define "bitnami.objects" }}
{{- template "serviceAccount" . }}
{{- template "disruptionBudget" . }}
---
apiVersion: v1
kind: Secret
metadata: {{ template "metadata" . }}
data: { redis-password: {{ b64enc .Values.global.password }} }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{ template "metadata" . }}
spec:
  podSelector: { matchLabels: { {{ template "selector" . }} } }
  ingress: [ { ports: [ { port: 6379 }, { port: 16379 }, { port: 26379 } ] } ]
---
apiVersion: v1
kind: Service
metadata: { name: {{ template "name" . }}-headless, labels: { {{ template "labels" . }} } }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { {{ template "selector" . }} }
  ports: {{ template "bitnami.ports" . }}
{{- end }}

{{- define "bitnami.ports" }}
    - { name: tcp-redis, port: 6379, targetPort: redis }
    {{- if .Values.sentinel }}
    - { name: tcp-sentinel, port: 26379, targetPort: 26379 }
    {{- end }}
{{- end }}
