# For trying Quorate on one small machine, as with kind or minikube. The cluster does not survive that machine.
spread:
  machines: preferred
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
# Less than a node, which would otherwise lose its CPU to a job.
toolResources:
  requests: {cpu: 50m}
persistence:
  size: 1Gi
backup:
  size: 1Gi
continuousBackup:
  size: 1Gi
  resources:
    requests: {cpu: 50m}
env:
  EVENT_LOOPS: 1
  # With the defaults, a full store would need more than these volumes have.
  SEGMENT_BYTES: 16777216
  SNAPSHOT_BYTES: 67108864
