{{- include "quorate.restoreEmptiedSections" . -}}
{{- if .Values.backup.enabled }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "quorate.metadata" (list . "-backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # A job that hangs would prevent all later ones.
      activeDeadlineSeconds: 3600
      template: {{- include "quorate.toolTemplate" (dict "root" . "script" (.Files.Get "files/backup.sh") "backups" true) | nindent 8 }}
{{- if not .Values.backup.existingClaim }}
---
{{ include "quorate.keptClaim" (list . "-backups" .Values.backup) }}
---
{{- $template := include "quorate.toolTemplate" (dict "root" . "script" "test -w /backups" "backups" true) }}
# Most storage classes bind a claim only once a pod uses it, so --wait would last until the first backup.
apiVersion: batch/v1
kind: Job
metadata: {{- include "quorate.metadata" (list . (print "-bind-" (sha256sum $template | trunc 8))) | nindent 2 }}
spec:
  template: {{- $template | nindent 4 }}
{{- end }}
{{- end }}
