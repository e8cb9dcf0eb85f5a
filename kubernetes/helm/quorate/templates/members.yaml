{{- include "quorate.restoreEmptiedSections" . -}}
{{- $script := .Files.Get "files/members.sh" }}
# Removes members while their pods still run. If that fails, so does the upgrade, before any pod stops.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "quorate.metadata" (list . "-shrink") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  # Below Helm's default timeout, so that no member is removed after the upgrade has been given up.
  activeDeadlineSeconds: 280
  template: {{- include "quorate.toolTemplate" (dict "root" . "script" $script "argument" "shrink") | nindent 4 }}
---
{{- $template := include "quorate.toolTemplate" (dict "root" . "script" $script "argument" "reconcile") }}
# Adds members. Not a hook: with --wait, Helm runs those once all pods are ready, and only members become ready.
# A Job runs once and cannot be changed, so each revision has its own.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "quorate.metadata" (list . (print "-members-" (print .Release.Revision $template | sha256sum | trunc 8))) | nindent 2 }}
    app.kubernetes.io/component: members
spec:
  # Helm can leave the job of a failed upgrade behind.
  activeDeadlineSeconds: 86400
  template: {{- $template | nindent 4 }}
