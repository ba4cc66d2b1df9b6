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
    {{- /* No metric marks the gateways of a copy, so the alert rules would take them for production's. */}}
    {{- if and (include "grevy.hasGateways" .) (not .Values.restore.copy) }}
    # The alert rules tell clusters apart by their job, which is the name of their PodMonitor.
    matchLabels: { app.kubernetes.io/instance: {{ .Release.Name | quote }} }
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [grevy, grevy-gateway] }]
    {{- else }}
    matchLabels: {{- include "grevy.selector" . | nindent 6 }}
    {{- end }}
  podMetricsEndpoints:
    - port: management
      path: /actuator/prometheus
      {{- if .Values.restore.copy }}
      # Until they have found each other, the brokers of a copy report only this metric, by which GrevyClusterDown would remember them.
      metricRelabelings: [{ sourceLabels: [__name__], regex: grevy_server_ready, action: drop }]
      {{- end }}
{{- if and .Values.connectors.enabled (not .Values.restore.copy) }}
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
{{- /* The rules and the dashboard cover all clusters, so a copy's would repeat production's alerts and replace its dashboard. */}}
{{- if and .Values.monitoring.rules (not .Values.restore.copy) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec: {{- .Files.Get "monitoring/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if and .Values.monitoring.dashboard (not .Values.restore.copy) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  labels: {{ merge (dict "grafana_dashboard" "1") $labels | toJson }}
data:
  grevy.json: {{ .Files.Get "monitoring/dashboard.json" | toJson }}
{{- end }}
