apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: nodes.yaml
  - path: network-policy.yaml
  - path: services.yaml
    target: {kind: Service, labelSelector: app.kubernetes.io/name=quorate}
