{{- include "quorate.restoreEmptiedSections" . -}}
{{- if ge (mul 2 .Values.podDisruptionBudget.maxUnavailable) (int .Values.replicaCount) }}
{{- fail "podDisruptionBudget.maxUnavailable: a drain could stop the cluster; takes less than half of replicaCount" }}
{{- end }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "quorate.metadata" (list . "") | nindent 2 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
