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
