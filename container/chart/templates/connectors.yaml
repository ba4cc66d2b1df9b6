{{- if .Values.connectors.enabled }}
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
      labels: {{- include "grevy.connectorsSelector" . | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        fsGroup: 1001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: connectors
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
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
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          env:
            - { name: ZEEBE_ADDRESS, value: "{{ $name }}:26500" }
            - { name: ZEEBE_INSECURE_CONNECTION, value: 'true' }
            - { name: CAMUNDA_BASIC_AUTH_USERNAME, value: connectors }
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
            {{- if .Values.connectors.existingSecret }}
            - { name: secrets, mountPath: /secrets, readOnly: true }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- with .Values.connectors.existingSecret }}
        - { name: secrets, secret: { secretName: {{ . | quote }} } }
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
