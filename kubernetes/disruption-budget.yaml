apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  # How many nodes may be missing follows from MIN_WRITE_QUORUM: with 1 it is one node of any cluster of three or more,
  # with 2 it is two of five or more. docs/operations.md has the table. WRITE_QUORUM followers must be left, too.
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quorate}
