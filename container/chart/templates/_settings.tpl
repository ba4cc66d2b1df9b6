{{/* The application.yaml of the brokers. */}}
{{- define "grevy.settings" -}}
{{- $name := include "grevy.name" . -}}
grevy:
  compatibility: '8.9'
  cluster.secret: ${CLUSTER_SECRET}
  {{- if .Values.caSecret }}
  cluster.tlsCaPath: /grevy-ca/ca.crt
  {{- end }}
  rest.host: 0.0.0.0
camunda:
  cluster:
    name: {{ $name | quote }}
    node-id: ${POD_INDEX}
    size: {{ int .Values.clusterSize }}
    partition-count: {{ int .Values.partitionCount }}
    replication-factor: {{ int .Values.replicationFactor }}
    network.advertised-host: ${POD_NAME}.{{ $name }}-brokers.{{ .Release.Namespace }}.svc
    initial-contact-points:
      {{- range until (int .Values.clusterSize) }}
      - {{ $name }}-{{ . }}.{{ $name }}-brokers.{{ $.Release.Namespace }}.svc:26502
      {{- end }}
  security:
    authentication.method: basic
    initialization:
      users:
        - username: {{ .Values.adminUser | quote }}
          password: ${ADMIN_PASSWORD}
        {{- if .Values.connectors.enabled }}
        - username: connectors
          password: ${CONNECTORS_PASSWORD}
      default-roles.connectors.users: [connectors]
        {{- end }}
      default-roles.admin.users: [{{ .Values.adminUser | quote }}]
{{- with .Values.settings }}
---
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* A gateway has all settings of the brokers, so that it applies the same rules. Only its address differs, because its pod has no DNS name. */}}
{{- define "grevy.gatewaySettings" -}}
{{ include "grevy.settings" . }}
---
camunda.cluster.network.advertised-host: ${GATEWAY_POD_IP}
{{- end -}}
