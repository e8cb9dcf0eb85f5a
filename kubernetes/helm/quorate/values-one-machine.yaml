# For trying Quorate on one small machine, as with kind or minikube. The cluster does not survive that machine.
spread:
  machines: preferred
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
persistence:
  size: 1Gi
backup:
  size: 1Gi
env:
  EVENT_LOOPS: 1
