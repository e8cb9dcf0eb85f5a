{{- include "quorate.restoreEmptiedSections" . -}}
# The temporary pods of kubectl-quorate. One that is left behind ends after a day.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "quorate.metadata" (list . "-tools") | nindent 2 }}
data:
  {{- range ternary (list "sweep" "backups") (list "sweep") .Values.backup.enabled }}
  {{ . }}: |
    apiVersion: v1
    kind: Pod
    metadata:
      generateName: {{ include "quorate.name" $ }}-{{ . }}-
      {{- include "quorate.toolMetadata" $ | nindent 6 }}
    spec: {{- include "quorate.tool" (dict "root" $ "script" "sleep 1d" "backups" (eq . "backups")) | nindent 6 }}
  {{- end }}
