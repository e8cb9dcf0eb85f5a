apiVersion: v1
kind: Pod
metadata:
  name: {{ include "quorate.name" . }}-test
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.toolLabels" . | nindent 4 }}
  annotations: {helm.sh/hook: test}
spec: {{- include "quorate.tool" (dict "root" . "script" (.Files.Get "files/test.sh")) | nindent 2 }}
