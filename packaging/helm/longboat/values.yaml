# No image is published. Build packaging/container/Dockerfile, and push it to where your nodes can pull it.
image:
  repository: longboat
  # The chart's appVersion, if empty.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The name of the client service, and the beginning of all other names. If empty, the release's name, followed by
# "-longboat" unless it has that word.
fullnameOverride: ""

# 3 to 5, which may change later; or 1 for a trial, which cannot grow.
replicas: 3

# A Secret with the keys cluster-secret (random, at least 32 characters) and root-password. If empty, the chart makes one
# and keeps it. Name your own if the chart is rendered without access to the cluster, as by `helm template` or Argo CD.
existingSecret: ""

tls:
  # A Secret with tls.crt, tls.key and ca.crt, as cert-manager makes it. If empty, the cluster is its own CA.
  existingSecret: ""

# Names by which clients reach the cluster, besides those of its service. They go into the certificates.
publicNames: []

# Further settings of lbserver, by the names of its configuration file: {retention: 30d, log-format: json}.
settings: {}

# Initialises a new settings.backup-to at this revision of the release, which is 1 for an installation. Give it with
# --set, and not in a file: an installation that should restore must wait if it finds no backups, and not begin empty.
initBackupsAtRevision: 0

# Further variables, such as LB_HEAP or the keys of a bucket for backups.
extraEnv: []
extraEnvFrom: []

# Further volumes of each pod, such as a CA, a broker's login or a shared directory for backups.
extraVolumes: []
extraVolumeMounts: []

# The pods' identity, as for the role of a bucket. It needs no rights in Kubernetes.
serviceAccount:
  create: false
  # If empty, the name of the client service with `create`, and the namespace's default without.
  name: ""
  annotations: {}

# An upgrade is refused while a pod is not ready. The refusal names the number that forces it.
forceRevision: 0

etcd:
  # Serves the etcd API on port 2379.
  enabled: false

follow:
  # Keeps a live copy of this etcd, such as etcd://10.0.0.1,10.0.0.2.
  url: ""
  # A Secret with etcd's ca.crt, and a client's tls.crt and tls.key. A change needs no restart.
  existingSecret: ""
  # Lets administrators take changes back in that etcd.
  write: false

service:
  type: ClusterIP
  annotations: {}

clusterDomain: cluster.local

# Kubernetes lets neither of these change after the installation.
persistence:
  size: 10Gi
  # The default class, if empty.
  storageClass: ""

# The launcher sizes the heap and the caches by the memory limit. Allow a node at least 768Mi.
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}

# "required" gives each node a machine of its own; "preferred" also works with fewer machines. `affinity` replaces it.
antiAffinity: preferred
affinity: {}
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise each start would open the store's files, and the key of the CA, to the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

podMonitor:
  # Lets the Prometheus Operator scrape each node.
  enabled: false
  # A Secret with the keys token (of a user who may read all keys) and ca.crt.
  secret: ""
  interval: 30s
  labels: {}
