{{- $name := include "grevy.name" . -}}
{{- $settings := include "grevy.settings" . -}}
# The upgrade check reads the previous settings here. Brokers have theirs in the pod template.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "grevy.labels" . | nindent 4 }}
data:
  application.yaml: {{- toYaml $settings | nindent 4 }}
