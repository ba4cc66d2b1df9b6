{{- $policy := .Values.networkPolicy -}}
{{- if $policy.enabled }}
{{- $nodes := dict "" "grevy.selector" }}
{{- if include "grevy.hasGateways" . }}{{ $_ := set $nodes "-gateway" "grevy.gatewaySelector" }}{{ end }}
{{- /* The brokers stay open to clients, whose connections outlast the move of a Service. */}}
{{- range $suffix, $selector := $nodes }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grevy.name" $ }}{{ $suffix }}
  labels: {{- include "grevy.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include $selector $ | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 26502 }]
      from:
        {{- range $nodes }}
        - podSelector:
            matchLabels: {{- include . $ | nindent 14 }}
        {{- end }}
    - ports: [{ port: 26500 }, { port: 8080 }]
      {{- with $policy.clients }}
      from:
        - podSelector:
            matchLabels: {{- include "grevy.connectorsSelector" $ | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports: [{ port: 9600 }]
      from:
        - podSelector:
            matchLabels: {{- include "grevy.upgradeCheckSelector" $ | nindent 14 }}
        {{- range $policy.management }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
{{- if .Values.connectors.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grevy.name" . }}-connectors
  labels: {{- include "grevy.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "grevy.connectorsSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8086 }]
      {{- with $policy.clients }}
      from: {{ toJson . }}
      {{- end }}
    {{- with $policy.management }}
    - ports: [{ port: 9600 }]
      from: {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
