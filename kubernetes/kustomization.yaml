# Quorate nodes, each with its own volume:
#
#   kubectl apply -k kubernetes
#
# docs/operate/kubernetes.md says how to reach, scale and secure them, and docs/operate/upgrade.md how to update them.

apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [nodes.yaml, services.yaml, disruption-budget.yaml, network-policy.yaml]
# TLS, certificates and tokens, once the secrets named in closed/nodes.yaml exist:
# components: [closed]
images:
  # Set newName to an image in a registry that the machines reach, such as registry.example/quorate.
  # It must be of release 2.0 or later.
  - {name: quorate, newName: quorate, newTag: latest}
