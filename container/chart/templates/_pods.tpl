{{/* The fields that the specs of all pods share. */}}
{{- define "grevy.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: {{ add 60 .Values.shutdownDelaySeconds }}
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext: {{ toJson .Values.podSecurityContext }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- end -}}

{{/* Kubernetes copies the name into the deprecated field, where it would stay after its removal unless Helm manages both. */}}
{{- define "grevy.runAsAccount" -}}
{{- with . -}}
serviceAccountName: {{ . | quote }}
serviceAccount: {{ . | quote }}
{{- end -}}
{{- end -}}

{{/* The fields that all containers share. */}}
{{- define "grevy.container" -}}
{{- $_ := required "Set existingSecret to a Secret with the keys cluster-secret and admin-password." .Values.existingSecret -}}
{{- $repository := required "Set image.repository to the image that you have built." .Values.image.repository -}}
image: "{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{ toJson .Values.securityContext }}
{{- end -}}

{{- define "grevy.shutdownDelay" -}}
lifecycle: { preStop: { exec: { command: [sleep, "{{ int .Values.shutdownDelaySeconds }}"] } } }
{{- end -}}

{{/* The drain, the ports and the probes of a broker or a gateway. */}}
{{- define "grevy.serving" -}}
{{ include "grevy.shutdownDelay" . }}
ports:
  - { name: grpc, containerPort: 26500 }
  - { name: http, containerPort: 8080 }
  - { name: internal, containerPort: 26502 }
  - { name: management, containerPort: 9600 }
readinessProbe:
  httpGet: { path: /actuator/health/readiness, port: management }
  periodSeconds: 5
  timeoutSeconds: 3
{{- if .Values.livenessProbe.enabled }}
# A node may wait for the brokers for any time, and all its health checks fail meanwhile. So any response counts.
livenessProbe:
  exec:
    command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/9600 && printf "GET /ready HTTP/1.0\r\n\r\n" >&3 && read -r -t {{ .Values.livenessProbe.timeoutSeconds | default 1 }} <&3']
  {{- omit .Values.livenessProbe "enabled" | toYaml | nindent 2 }}
{{- end }}
{{- end -}}

{{/* A term of a pod affinity or anti-affinity for the nodes that have a broker. */}}
{{- define "grevy.nodesOfBrokers" -}}
preferredDuringSchedulingIgnoredDuringExecution:
  - weight: 100
    podAffinityTerm:
      topologyKey: kubernetes.io/hostname
      labelSelector:
        matchLabels: {{- include "grevy.selector" . | nindent 10 }}
{{- end -}}

{{/*
The init container that writes application.yaml. The settings are part of the pod template, because a changed ConfigMap would also
reach the pods of the previous revision. Kubernetes reads $$ as $. It takes a list of the chart's context and the settings' template.
*/}}
{{- define "grevy.settingsContainer" -}}
name: settings
{{ include "grevy.container" (first .) }}
command: [sh, -c, printenv SETTINGS > /settings/application.yaml]
env:
  - name: SETTINGS
    value: {{- include (last .) (first .) | replace "$" "$$" | toYaml | nindent 6 }}
volumeMounts:
  - { name: settings, mountPath: /settings }
{{- end -}}

{{/* The fields of a container that has the settings and files of the brokers. They end with `env`, so a caller can add variables. */}}
{{- define "grevy.nodeContainer" -}}
{{- $secret := .Values.existingSecret -}}
{{ include "grevy.container" . }}
volumeMounts:
  - { name: data, mountPath: /usr/local/zeebe/data }
  - { name: settings, mountPath: /usr/local/zeebe/config, readOnly: true }
  - { name: tmp, mountPath: /tmp }
  {{- include "grevy.caMount" . | nindent 2 }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
env:
  - name: POD_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  - name: POD_INDEX
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
  - name: CLUSTER_SECRET
    valueFrom: { secretKeyRef: { name: {{ $secret | quote }}, key: cluster-secret } }
  - name: GREVY_CLUSTER_NEXTSECRET
    valueFrom: { secretKeyRef: { name: {{ $secret | quote }}, key: next-cluster-secret, optional: true } }
  - name: GREVY_MANAGEMENT_TOKEN
    valueFrom: { secretKeyRef: { name: {{ $secret | quote }}, key: management-token, optional: true } }
  - name: ADMIN_PASSWORD
    valueFrom: { secretKeyRef: { name: {{ $secret | quote }}, key: admin-password } }
  {{- if .Values.connectors.enabled }}
  - name: CONNECTORS_PASSWORD
    valueFrom: { secretKeyRef: { name: {{ $secret | quote }}, key: connectors-password } }
  {{- end }}
  {{- with .Values.env }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}

{{- define "grevy.nodeVolumes" -}}
- { name: settings, emptyDir: {} }
- { name: tmp, emptyDir: {} }
{{ include "grevy.caVolume" . }}
{{- range .Values.extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end -}}

{{/* The Secret may also have the private key of the brokers, which the connectors must not get. */}}
{{- define "grevy.caVolume" -}}
{{- with .Values.caSecret -}}
- { name: grevy-ca, secret: { secretName: {{ . | quote }}, items: [{ key: ca.crt, path: ca.crt }] } }
{{- end -}}
{{- end -}}

{{/* This mounts a directory, because Kubernetes does not update a file that is mounted with subPath. */}}
{{- define "grevy.caMount" -}}
{{- if .Values.caSecret -}}
- { name: grevy-ca, mountPath: /grevy-ca, readOnly: true }
{{- end -}}
{{- end -}}
