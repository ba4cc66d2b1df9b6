{{- $name := include "grevy.name" . -}}
{{- $size := int .Values.clusterSize -}}
{{- if gt (int .Values.replicationFactor) $size -}}
{{- fail "replicationFactor must not be above clusterSize." -}}
{{- end -}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- with dig "spec" "replicas" 0 $live | int -}}
{{- if ne . $size -}}
{{- fail (printf "clusterSize is %d, but the StatefulSet has %d pods, and Helm cannot move partitions. Set clusterSize=%d, or scale first with \"kubectl scale\" and \"grevy cluster scale\" (docs/guides/kubernetes.md)." $size . .) -}}
{{- end -}}
{{- if and $.Values.restore.backupId (not (dig "spec" "template" "spec" "initContainers" list $live | toJson | contains "--backupId=")) -}}
{{- fail "restore.backupId needs a new release with empty volumes (docs/guides/kubernetes.md)." -}}
{{- end -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "grevy.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-brokers
  replicas: {{ $size }}
  # No broker is ready without a majority, so they start together.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "grevy.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "grevy.labels" . | fromYaml) .Values.podLabels | toJson }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "grevy.pod" . | nindent 6 }}
      {{- include "grevy.serviceAccount" . | include "grevy.runAsAccount" | nindent 6 }}
      affinity: {{ .Values.affinity | default (dict "podAntiAffinity" (include "grevy.nodesOfBrokers" . | fromYaml)) | toJson }}
      topologySpreadConstraints:
        {{- $brokers := dict "matchLabels" (include "grevy.selector" . | fromYaml) }}
        {{- range .Values.topologySpreadConstraints }}
        - {{ set (deepCopy .) "labelSelector" (.labelSelector | default $brokers) | toJson }}
        {{- end }}
      initContainers:
        - {{- include "grevy.settingsContainer" . | nindent 10 }}
          resources: {{ toJson .Values.resources }}
        {{- if .Values.restore.backupId }}
        - name: restore
          {{- include "grevy.brokerContainer" . | nindent 10 }}
          command: [/usr/local/zeebe/bin/restore, "--backupId={{ int64 .Values.restore.backupId }}"{{ if .Values.restore.copy }}, --copy{{ end }}]
          resources: {{ toJson .Values.resources }}
        {{- end }}
      containers:
        - name: grevy
          {{- include "grevy.brokerContainer" . | nindent 10 }}
          {{- include "grevy.shutdownDelay" . | nindent 10 }}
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
          # A broker may wait for the others for any time, and all its health checks fail meanwhile. So any response counts.
          livenessProbe:
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/9600 && printf "GET /ready HTTP/1.0\r\n\r\n" >&3 && read -r -t {{ .Values.livenessProbe.timeoutSeconds | default 1 }} <&3']
            {{- omit .Values.livenessProbe "enabled" | toYaml | nindent 12 }}
          {{- end }}
          resources: {{ toJson .Values.resources }}
      volumes: {{- include "grevy.brokerVolumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.storage.size | quote }} } }
