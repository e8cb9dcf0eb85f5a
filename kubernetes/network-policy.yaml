# Anyone who reaches an unauthenticated node can do everything, so only pods of this namespace may connect.
# Add further clients and Prometheus under "from". The component "closed" leaves this policy out.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: quorate}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080, protocol: TCP}]
      from:
        - podSelector: {}
