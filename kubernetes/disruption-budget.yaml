apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  # One node of three may be missing, and two of five. Raise this only if failures_tolerated in the leader's status
  # stays that high: writes with a small w reduce it. See docs/reference/guarantees.md.
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: quorate}
