{{- $name := include "grevy.name" . -}}
{{- $labels := merge (include "grevy.labels" . | fromYaml) .Values.monitoring.labels -}}
{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "grevy.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - { port: management, path: /actuator/prometheus }
{{- if .Values.connectors.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}-connectors
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "grevy.connectorsSelector" . | nindent 6 }}
  podMetricsEndpoints:
    - { port: management, path: /actuator/prometheus }
{{- end }}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec: {{- .Files.Get "monitoring/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  labels: {{ merge (dict "grafana_dashboard" "1") $labels | toJson }}
data:
  grevy.json: {{ .Files.Get "monitoring/dashboard.json" | toJson }}
{{- end }}
