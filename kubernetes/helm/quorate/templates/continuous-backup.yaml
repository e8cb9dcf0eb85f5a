{{- include "quorate.restoreEmptiedSections" . -}}
{{- /* With --reuse-values, a release that an earlier chart installed has none of these values, not even the defaults. */}}
{{- $backup := .Values.continuousBackup | default dict }}
{{- if $backup.enabled }}
{{- if not (and $backup.keepFor $backup.size $backup.resources) }}
{{- fail "continuousBackup: lacks keepFor, size or resources; upgrade with --reset-then-reuse-values to get the defaults" }}
{{- end }}
{{- $name := print (include "quorate.name" .) "-continuous" }}
{{- /* The network policy admits the labels of the tools. */}}
{{- $selector := set (include "quorate.toolLabels" . | fromYaml) "app.kubernetes.io/component" "continuous-backup" }}
{{- $pod := include "quorate.toolMetadata" . | fromYaml }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "quorate.metadata" (list . "-continuous") | nindent 2 }}
spec:
  replicas: 1
  # Only one command can write the folder.
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ toJson $selector }}
  template:
    metadata:
      labels: {{ merge (dict) $selector $pod.labels | toJson }}
      annotations: {{ toJson $pod.annotations }}
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      containers:
        - name: backup
          {{- include "quorate.continuousContainer" . | nindent 10 }}
          args: [backup, --follow, backups, --keep, {{ quote $backup.keepFor }}, --min-free, {{ $backup.minFree | default "256Mi" | quote }}]
          # Not ready once the backup has fallen behind. A restart would not help, so there is no liveness probe.
          readinessProbe:
            exec: {command: [quorate, verify, backups, --quick, --max-age, 1m]}
            periodSeconds: 60
            timeoutSeconds: 30
            failureThreshold: 2
          resources: {{ toJson $backup.resources }}
        # For kubectl exec. It keeps the folder in reach while the backup cannot start, as after the loss of the cluster,
        # and a command that runs out of memory here does not stop the backup.
        - name: tool
          {{- include "quorate.continuousContainer" . | nindent 10 }}
          command: [bash, -c, "trap exit TERM; sleep infinity & wait"]
          resources: {{ toJson .Values.toolResources }}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: {{ $backup.existingClaim | default $name | quote }}}
        {{- if .Values.security.enabled }}
        {{- include "quorate.accessVolume" . | nindent 8 }}
        {{- end }}
{{- if not $backup.existingClaim }}
---
{{ include "quorate.keptClaim" (list . "-continuous" $backup) }}
{{- end }}
{{- end }}

{{- /* The fields that both containers share. */}}
{{- define "quorate.continuousContainer" -}}
{{ include "quorate.container" . }}
workingDir: /var/lib/quorate
env:
  {{- include "quorate.adminVariables" . | nindent 2 }}
  # So that a command that revert prints can be pasted.
  - {name: QUORATE_COMMAND, value: "kubectl -n {{ .Release.Namespace }} exec deploy/{{ include "quorate.name" . }}-continuous -- quorate"}
  # An emptyDir would block kubectl drain and the cluster autoscaler.
  - {name: TMPDIR, value: /var/lib/quorate}
volumeMounts:
  - {name: backups, mountPath: /var/lib/quorate}
  {{- if .Values.security.enabled }}
  - {name: access, mountPath: /access, readOnly: true}
  {{- end }}
{{- end }}
