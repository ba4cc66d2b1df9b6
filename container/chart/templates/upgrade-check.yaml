{{- $name := include "grevy.name" . -}}
{{- $check := .Values.upgradeCheck -}}
{{- if $check.enabled }}
# A deleted pod comes back with the newest template, even while a rollout is stuck. So a wrong template must not be applied at all.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-check
  labels: {{- include "grevy.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int $check.timeoutSeconds }}
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      {{- /* The label of the index makes these the settings of broker 0. */}}
      labels: {{ merge (include "grevy.upgradeCheckSelector" . | fromYaml) (dict "apps.kubernetes.io/pod-index" "0") .Values.podLabels | toJson }}
      annotations: {{ merge dict $check.podAnnotations .Values.podAnnotations | toJson }}
    spec:
      {{- include "grevy.pod" . | nindent 6 }}
      restartPolicy: Never
      {{- /* An account that this upgrade creates does not exist yet. */}}
      {{- $account := include "grevy.serviceAccount" . }}
      {{- if or (not .Values.serviceAccount.create) (lookup "v1" "ServiceAccount" .Release.Namespace $account) }}
      {{- include "grevy.runAsAccount" $account | nindent 6 }}
      {{- end }}
      # An extra volume of a single broker may be attached to its node only.
      affinity:
        podAffinity: {{- include "grevy.nodesOfBrokers" . | nindent 10 }}
      initContainers:
        - {{- include "grevy.settingsContainer" (list . "grevy.settings") | nindent 10 }}
          resources: {{ toJson $check.resources }}
      containers:
        - name: check
          {{- include "grevy.nodeContainer" . | nindent 10 }}
            - name: PREVIOUS_SETTINGS
              valueFrom: { configMapKeyRef: { name: {{ $name | quote }}, key: application.yaml, optional: true } }
          command: [node, --input-type=module, --eval, {{ .Files.Get "upgrade-check.mjs" | toJson }}]
          args:
            - {{ $name }}-INDEX.{{ $name }}-brokers.{{ .Release.Namespace }}.svc:9600
            {{- range list .Values.clusterSize .Values.partitionCount .Values.replicationFactor }}
            - "{{ int . }}"
            {{- end }}
          resources: {{ toJson $check.resources }}
      volumes:
        - { name: data, emptyDir: {} }
        {{- include "grevy.nodeVolumes" . | nindent 8 }}
{{- end }}
