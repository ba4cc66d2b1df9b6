image:
  # There is no published image: build it (docs/guides/containers.md), and push it to a registry of yours.
  repository: ''
  # Defaults to the appVersion of the chart.
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []

# The name of a Secret with the keys `cluster-secret` (at least 16 characters) and `admin-password`.
# Add the key `management-token` (at least 16 characters), or every pod can use the management port.
# The optional key `next-cluster-secret` rotates the cluster secret (docs/guides/cluster.md).
existingSecret: ''

# The name of a Secret whose key `ca.crt` has your private CA, as cert-manager writes it. Brokers trust it on the cluster port, and the
# connectors when they call the brokers. `settings` has to turn TLS on (docs/guides/kubernetes.md). A renewal needs no restart.
caSecret: ''

# This user is created at the first start, with the role admin and the password of the Secret.
adminUser: admin

# These three decide the first start. An upgrade that changes them is rejected until you have scaled the cluster
# (docs/guides/kubernetes.md).
clusterSize: 3
partitionCount: 3
replicationFactor: 3

# Kubernetes rejects a change of these. docs/guides/kubernetes.md says how to enlarge the volumes.
storage:
  size: 32Gi
  # Empty for the default class.
  className: ''

resources:
  requests: { cpu: 500m, memory: 1Gi }
  limits: { memory: 2Gi }

# Further settings, as in application.yaml. They override those of the chart.
settings: {}

# Further environment variables, as in a container's `env`.
env: []

# Further volumes of the brokers, such as certificates or a shared directory for backups.
extraVolumes: []
extraVolumeMounts: []

podAnnotations: {}
podLabels: {}

# Replaces the default, which prefers a node of its own for each broker.
affinity: {}

# A constraint without a labelSelector gets that of the brokers.
topologySpreadConstraints:
  - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }

# Restarts a broker that does not respond at all. A broker that waits for the others keeps running.
livenessProbe:
  enabled: true
  periodSeconds: 20
  timeoutSeconds: 10
  failureThreshold: 15

restore:
  # The backup that a new release restores into its empty volumes. Clear the value afterwards.
  backupId: ''
  # For a drill: the restored cluster changes nothing outside its volumes.
  copy: false

# Before an upgrade or a rollback changes anything, a Job tries the image and the settings, and compares the values with the cluster.
upgradeCheck:
  enabled: true
  timeoutSeconds: 240
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { cpu: 1, memory: 512Mi }
  # Added to podAnnotations. A sidecar that keeps running would keep the Job from completing.
  podAnnotations: { sidecar.istio.io/inject: 'false', linkerd.io/inject: disabled }

# The Service of the clients, with the ports of gRPC and REST.
service:
  type: ClusterIP
  annotations: {}

# If you give it annotations, gRPC gets a second Service, NAME-grpc, to which ingress.grpc then leads. Traefik needs that, because it
# takes the protocol of a backend from the annotations of its Service (docs/guides/kubernetes.md).
grpcService:
  annotations: {}

# Each of these becomes an Ingress if it has a host. tlsSecret names a Secret with the certificate of that host.
ingress:
  # The REST API and the web pages.
  http: { host: '', className: '', tlsSecret: '', annotations: {} }
  grpc: { host: '', className: '', tlsSecret: '', annotations: {} }
  # The webhooks of the connectors.
  webhooks: { host: '', className: '', tlsSecret: '', annotations: {} }

# Limits incoming connections. The lists take peers as in a NetworkPolicy's `from`.
networkPolicy:
  enabled: false
  # Who may reach gRPC, REST and the webhooks. Empty for everybody.
  clients: []
  # Who may reach the management ports, such as Prometheus. Empty for nobody outside of the release.
  management: []

connectors:
  # They sign in as the user `connectors`, whose password is the key `connectors-password` of existingSecret.
  enabled: false
  replicas: 1
  # The name of a Secret whose keys are the secrets that models name.
  existingSecret: ''
  # Further flags of `grevy connectors`, such as --allow=erp.internal or --webhook-url=https://hooks.example.com.
  args: []
  # Further environment variables, as in a container's `env`.
  env: []
  extraVolumes: []
  extraVolumeMounts: []
  podAnnotations: {}
  podLabels: {}
  # An existing service account. The connectors do not share that of the brokers, which may have access to the backups.
  serviceAccountName: ''
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

monitoring:
  # These two need the Prometheus Operator.
  podMonitor: false
  rules: false
  # A ConfigMap for the dashboard sidecar of Grafana.
  dashboard: false
  # Further labels on all three.
  labels: {}

# The service account of the brokers.
serviceAccount:
  create: false
  # Defaults to the name of the release with `create`, and otherwise to the namespace's default account.
  name: ''
  annotations: {}

# The remaining values apply to all pods.
nodeSelector: {}
tolerations: []
priorityClassName: ''

# On OpenShift, set runAsUser and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1001
  fsGroup: 1001
  seccompProfile: { type: RuntimeDefault }

securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }

# A pod keeps serving for so long after it is deleted, until Services and load balancers send it no new connections.
shutdownDelaySeconds: 5

# Do not set this. It tells the chart whether `--reuse-values` has brought the defaults of an older chart.
defaultsVersion: 2
