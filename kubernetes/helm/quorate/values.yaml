# docs/operate/kubernetes.md has the procedures that use these values.

# 3 or more. An upgrade adds and removes members to match. An even number tolerates no more failures than one fewer.
replicaCount: 3

image:
  # The target "node" of the Dockerfile.
  repository: quorate
  # Release 2.0 or later. Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The prefix of all names. Default: the release's name, followed by -quorate unless it contains that word.
# Fixed once installed, because it is part of the members' URLs.
fullnameOverride: ""
# Replaces the release's name in labels and names. Needed for each further alias of this chart in one release.
# Fixed once installed.
instanceOverride: ""
# Only for the names in a generated certificate.
clusterDomain: cluster.local

# More variables of the nodes, such as {LOG_FORMAT: json}. See docs/reference/configuration.md.
env: {}

# 55 % of the memory is heap. A busy machine gives a node only the CPU that it requests: with too little, the others
# consider it failed. No CPU limit: a throttled node would distort every percentile.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}
# Of the pods that change the membership, back up, test and sweep.
toolResources:
  requests: {cpu: 250m, memory: 128Mi}
  limits: {memory: 1Gi}

# The volume of each node: five times the store, plus 1 GiB. Fixed once installed.
persistence:
  size: 5Gi
  # Default: the cluster's default class.
  storageClass: ""

service:
  # NodePort and LoadBalancer need a secured release, or an ipBlock in networkPolicy.from.
  type: ClusterIP
  annotations: {}

# required or preferred. A pod that cannot be placed as required waits.
spread:
  # No two nodes on one machine.
  machines: required
  # As many nodes in each zone as in any other, give or take one.
  zones: preferred

# These apply to all pods, also those of jobs.
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
# On OpenShift, the IDs 10001 are left out.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

podDisruptionBudget:
  # Less than half of replicaCount, and no more than failures_tolerated in the leader's status.
  maxUnavailable: 1

security:
  # TLS, certificates between the nodes, and tokens for clients.
  enabled: false
  # optional also accepts plain HTTP. It is the step between an unauthenticated and a secured cluster.
  tls: required
  # Lets nodes serve data without tokens although it was secured.
  allowUnsecured: false
  # A secret with tls.crt, tls.key and ca.crt. Default: a generated one.
  existingCertificateSecret: ""
  # A secret with clients, the nodes' AUTH_FILE, and two of its tokens: admin and metrics. Default: a generated one.
  existingTokenSecret: ""
  # More host names or IP addresses for the generated certificate, such as that of a load balancer.
  extraNames: []
  # More lines for the generated AUTH_FILE, as quorate token prints them. They hold hashes, not tokens.
  clients: []

# A release always has this policy, unless it is secured with security.tls=required.
networkPolicy:
  # Gives such a secured release the policy, too.
  enabled: false
  # Who may connect besides the release's own pods, as NetworkPolicy peers. Include Prometheus. Default: the namespace.
  from:
    - podSelector: {}

# Needs the Prometheus Operator.
podMonitor:
  enabled: false
  interval: 15s
  # The labels by which your Prometheus selects monitors and rules.
  labels: {}
  # Also creates a PrometheusRule with the alerts of docs/operate/monitoring.md.
  alerts: true

backup:
  enabled: false
  schedule: "0 3 * * *"
  # How many backups stay. The volume needs space for one more.
  keep: 7
  # Default: a new claim of this size and class, which stays when the release is uninstalled.
  existingClaim: ""
  size: 5Gi
  storageClass: ""

# A pod that copies every confirmed write to a volume, for quorate history, revert and restore --at.
continuousBackup:
  enabled: false
  # How far back it reaches. Deleted values stay on the volume somewhat longer: see docs/operate/backups.md.
  keepFor: 7d
  # It gives up its oldest moments to leave this much of the volume free. Set auto if the volume shares a disk with nodes.
  minFree: 256Mi
  # Default: a new claim of this size and class, which stays when the release is uninstalled.
  existingClaim: ""
  size: 20Gi
  storageClass: ""
  # They do not depend on the size of the store. The pod's second container, for your commands, has toolResources.
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 512Mi}

restore:
  # A new cluster starts from a backup. Without a volume, it waits for kubectl-quorate restore.
  enabled: false
  # A volume with backups that the first three pods can mount at once, such as {persistentVolumeClaim: {claimName: x}}.
  volume: {}
  # The backup's path in that volume.
  file: ""
