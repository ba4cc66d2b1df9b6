{{- $name := include "grevy.name" . -}}
{{- /* Controllers take the protocol of a backend from annotations, so each port has an Ingress of its own. */ -}}
{{- $suffixes := dict "http" "" "grpc" (ternary "" "-grpc" (empty (.Values.grpcService).annotations)) "webhooks" "-connectors" -}}
{{- range $port, $_ := .Values.ingress }}
{{- if and .host (not (include "grevy.isHidden" $)) (not (and $.Values.restore.copy (eq $port "webhooks"))) }}
{{- if and (eq $port "webhooks") (not $.Values.connectors.enabled) }}
{{- fail "ingress.webhooks needs connectors.enabled." }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}-{{ $port }}
  labels: {{- include "grevy.labels" $ | nindent 4 }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- if .tlsSecret }}
  tls:
    - { hosts: [{{ .host | quote }}], secretName: {{ .tlsSecret | quote }} }
  {{- end }}
  rules:
    - host: {{ .host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $name }}{{ get $suffixes $port }}
                port: { name: {{ $port }} }
{{- end }}
{{- end }}
