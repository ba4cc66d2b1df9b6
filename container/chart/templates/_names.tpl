{{/* The name of the StatefulSet and the clients' Service. It leaves room for what Kubernetes appends to it. */}}
{{- define "grevy.name" -}}
{{- .Release.Name | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "grevy.selector" -}}
app.kubernetes.io/name: grevy
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "grevy.labels" -}}
{{ include "grevy.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* The name differs from the brokers', so that their Services and their disruption budget leave these pods out. */}}
{{- define "grevy.connectorsSelector" -}}
app.kubernetes.io/name: grevy-connectors
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "grevy.gatewaySelector" -}}
app.kubernetes.io/name: grevy-gateway
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "grevy.upgradeCheckSelector" -}}
app.kubernetes.io/name: grevy-check
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* Empty for the default account. */}}
{{- define "grevy.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary (include "grevy.name" .) "" .Values.serviceAccount.create) -}}
{{- end -}}

{{/* Not empty for a restored copy that gets no Ingress and no load balancer, because its values probably name production's. */}}
{{- define "grevy.isHidden" -}}
{{- if and .Values.restore.copy (not .Values.restore.expose) }}true{{ end -}}
{{- end -}}
