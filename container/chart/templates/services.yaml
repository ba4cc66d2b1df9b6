{{- $isHidden := include "grevy.isHidden" . -}}
{{- $serving := include (ternary "grevy.selector" "grevy.gatewaySelector" (empty (include "grevy.gatewaysServeClients" .))) . -}}
# For clients and browsers.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grevy.name" . }}
  labels: {{- include "grevy.labels" . | nindent 4 }}
  annotations: {{ toJson (ternary .Values.service.annotations dict (not $isHidden)) }}
spec:
  {{- /* Without the default, a type that was set with kubectl survives an upgrade. */}}
  {{- if and (ne .Values.service.type "ClusterIP") (not $isHidden) }}
  type: {{ .Values.service.type }}
  {{- end }}
  selector: {{- $serving | nindent 4 }}
  ports:
    - { name: grpc, port: 26500, targetPort: grpc }
    - { name: http, port: 8080, targetPort: http }
{{- with and (not $isHidden) (.Values.grpcService).annotations }}
---
# For an ingress controller that takes the protocol of all ports of a Service from its annotations.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grevy.name" $ }}-grpc
  labels: {{- include "grevy.labels" $ | nindent 4 }}
  annotations: {{ toJson . }}
spec:
  selector: {{- $serving | nindent 4 }}
  ports:
    - { name: grpc, port: 26500, targetPort: grpc }
{{- end }}
---
# Gives each broker a name. Brokers need each other to become ready, so the names exist before that.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grevy.name" . }}-brokers
  labels: {{- include "grevy.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "grevy.selector" . | nindent 4 }}
  ports:
    - { name: internal, port: 26502, targetPort: internal }
    - { name: management, port: 9600, targetPort: management }
