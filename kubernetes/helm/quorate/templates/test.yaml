{{- include "quorate.restoreEmptiedSections" . -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "quorate.name" . }}-test
  namespace: {{ quote .Release.Namespace }}
  {{- include "quorate.toolMetadata" . | nindent 2 }}
    helm.sh/hook: test
spec: {{- include "quorate.tool" (dict "root" . "script" (.Files.Get "files/test.sh")) | nindent 2 }}
