# A copy of values.yaml, which templates cannot read. templates/_defaults.tpl says why they need it.
image:
  repository: ''
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []
existingSecret: ''
caSecret: ''
adminUser: admin
clusterSize: 3
partitionCount: 3
replicationFactor: 3
storage:
  size: 32Gi
  className: ''
resources:
  requests: { cpu: 500m, memory: 1Gi }
  limits: { memory: 2Gi }
settings: {}
env: []
extraVolumes: []
extraVolumeMounts: []
podAnnotations: {}
podLabels: {}
affinity: {}
topologySpreadConstraints:
  - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }
livenessProbe:
  enabled: true
  periodSeconds: 20
  timeoutSeconds: 10
  failureThreshold: 15
restore:
  backupId: ''
  copy: false
upgradeCheck:
  enabled: true
  timeoutSeconds: 240
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { cpu: 1, memory: 512Mi }
  podAnnotations: { sidecar.istio.io/inject: 'false', linkerd.io/inject: disabled }
service:
  type: ClusterIP
  annotations: {}
grpcService:
  annotations: {}
ingress:
  http: { host: '', className: '', tlsSecret: '', annotations: {} }
  grpc: { host: '', className: '', tlsSecret: '', annotations: {} }
  webhooks: { host: '', className: '', tlsSecret: '', annotations: {} }
networkPolicy:
  enabled: false
  clients: []
  management: []
connectors:
  enabled: false
  replicas: 1
  existingSecret: ''
  args: []
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  podAnnotations: {}
  podLabels: {}
  serviceAccountName: ''
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }
monitoring:
  podMonitor: false
  rules: false
  dashboard: false
  labels: {}
serviceAccount:
  create: false
  name: ''
  annotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ''
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  fsGroup: 1001
  seccompProfile: { type: RuntimeDefault }
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
shutdownDelaySeconds: 5
defaultsVersion: 2
