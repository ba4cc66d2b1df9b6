{{- /* A restored copy gives connectors no work, and production's values may point them at production. */ -}}
{{- if and .Values.connectors.enabled (not .Values.restore.copy) }}
{{- $name := include "grevy.name" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-connectors
  labels: {{- include "grevy.labels" . | nindent 4 }}
spec:
  replicas: {{ int .Values.connectors.replicas }}
  selector:
    matchLabels: {{- include "grevy.connectorsSelector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "grevy.connectorsSelector" . | fromYaml) .Values.connectors.podLabels | toJson }}
      annotations: {{ toJson .Values.connectors.podAnnotations }}
    spec:
      {{- include "grevy.pod" . | nindent 6 }}
      {{- include "grevy.runAsAccount" .Values.connectors.serviceAccountName | nindent 6 }}
      containers:
        - name: connectors
          {{- include "grevy.container" . | nindent 10 }}
          {{- include "grevy.shutdownDelay" . | nindent 10 }}
          command: [grevy, connectors]
          args:
            - --json
            - --webhook-host=0.0.0.0
            - --webhook-port=8086
            - --management-host=0.0.0.0
            - --management-port=9600
            {{- if .Values.connectors.existingSecret }}
            - --secrets=/secrets
            {{- end }}
            {{- range .Values.connectors.args }}
            - {{ . | quote }}
            {{- end }}
          env:
            {{- /* Server-side apply rejects a variable that is named twice. */}}
            {{- $defaults := dict "ZEEBE_ADDRESS" (print $name ":26500") "ZEEBE_INSECURE_CONNECTION" "true" "CAMUNDA_BASIC_AUTH_USERNAME" "connectors" }}
            {{- if .Values.caSecret }}{{ $_ := set $defaults "ZEEBE_CA_CERTIFICATE_PATH" "/grevy-ca/ca.crt" }}{{ end }}
            {{- range .Values.connectors.env }}{{ $defaults = omit $defaults .name }}{{ end }}
            {{- range $variable, $value := $defaults }}
            - { name: {{ $variable }}, value: {{ $value | quote }} }
            {{- end }}
            - name: CAMUNDA_BASIC_AUTH_PASSWORD
              valueFrom: { secretKeyRef: { name: {{ .Values.existingSecret | quote }}, key: connectors-password } }
            {{- with .Values.connectors.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - { name: webhooks, containerPort: 8086 }
            - { name: management, containerPort: 9600 }
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: management }
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources: {{ toJson .Values.connectors.resources }}
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- include "grevy.caMount" . | nindent 12 }}
            {{- if .Values.connectors.existingSecret }}
            - { name: secrets, mountPath: /secrets, readOnly: true }
            {{- end }}
            {{- range .Values.connectors.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- include "grevy.caVolume" . | nindent 8 }}
        {{- with .Values.connectors.existingSecret }}
        - { name: secrets, secret: { secretName: {{ . | quote }} } }
        {{- end }}
        {{- range .Values.connectors.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
---
# For the senders of webhooks. It has no other port, so an Ingress can make it public.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-connectors
  labels: {{- include "grevy.labels" . | nindent 4 }}
spec:
  selector: {{- include "grevy.connectorsSelector" . | nindent 4 }}
  ports:
    - { name: webhooks, port: 8086, targetPort: webhooks }
{{- end }}
