{{- include "quorate.restoreEmptiedSections" . -}}
{{- if .Values.podMonitor.enabled }}
{{- $name := include "quorate.name" . }}
{{- $cluster := printf "%s/%s" .Release.Namespace $name }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "quorate.metadata" (list . "") | nindent 2 }}
    {{- with .Values.podMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .Values.podMonitor.interval }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: quorate}
        - {action: replace, targetLabel: quorate, replacement: {{ quote $cluster }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
      {{- if .Values.security.enabled }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}
        ca:
          secret: {name: {{ include "quorate.certificateSecret" . | quote }}, key: ca.crt}
      authorization:
        credentials: {name: {{ include "quorate.tokenSecret" . | quote }}, key: metrics}
      {{- end }}
{{- if .Values.podMonitor.alerts }}
{{- /* Restricts every metric to this release: the leaders of two clusters are not "several leaders". */}}
{{- $alerts := .Files.Get "files/alerts.yml" | fromYaml }}
{{- range $alerts.groups }}
{{- range .rules }}
{{- $scoped := regexReplaceAll `\b(up|quorate_\w+|jvm_\w+)\b` .expr (printf "${1}{quorate=%q}" $cluster) }}
{{- $_ := set . "expr" (replace "}{" ", " $scoped) }}
{{- $_ := merge .labels (dict "quorate" $cluster "namespace" $.Release.Namespace) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "quorate.metadata" (list . "") | nindent 2 }}
    {{- with .Values.podMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- toYaml $alerts | nindent 2 }}
{{- end }}
{{- end }}
