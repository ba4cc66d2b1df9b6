{{/* The value `gateways` as YAML. It repeats the defaults, because `helm upgrade --reuse-values` keeps those of a chart that had none. */}}
{{- define "grevy.gateways" -}}
{{- $given := .Values.gateways | default dict -}}
replicas: {{ dig "replicas" 2 $given | int }}
serveClients: {{ dig "serveClients" true $given }}
affinity: {{ toJson $given.affinity }}
{{- with $given.resources }}
resources: {{ toJson . }}
{{- else }}
resources: { requests: { cpu: 250m, memory: 512Mi }, limits: { memory: 1Gi } }
{{- end }}
{{- end -}}

{{/* Not empty if there are standalone gateways. A single broker has no failover that they could hide. */}}
{{- define "grevy.hasGateways" -}}
{{- if and (include "grevy.gateways" . | fromYaml).replicas (gt (int .Values.clusterSize) 1) }}true{{ end -}}
{{- end -}}

{{/*
Not empty if the clients' Services select the gateways. Helm changes a Service before it starts any pod, so a Service that leads to the
brokers moves only in an upgrade that finds a gateway ready (ADR 250). It does not move back while the gateways are down.
*/}}
{{- define "grevy.gatewaysServeClients" -}}
{{- if and (include "grevy.hasGateways" .) (include "grevy.gateways" . | fromYaml).serveClients -}}
{{- $name := include "grevy.name" . -}}
{{- $selected := lookup "v1" "Service" .Release.Namespace $name | dig "spec" "selector" "app.kubernetes.io/name" "" -}}
{{- $ready := lookup "apps/v1" "Deployment" .Release.Namespace (print $name "-gateway") | dig "status" "readyReplicas" 0 -}}
{{- if or (ne $selected "grevy") $ready }}true{{ end -}}
{{- end -}}
{{- end -}}
