{{/*
YAML reads a section whose last entry was deleted as null, for which Helm drops the section's defaults.
This puts back those that the templates need. Each template begins with it, because Helm promises no order.
*/}}
{{- define "quorate.restoreEmptiedSections" -}}
{{- $defaults := dict
  "env" dict
  "podLabels" dict
  "podAnnotations" dict
  "image" (dict "repository" "quorate" "pullPolicy" "IfNotPresent")
  "persistence" (dict "size" "5Gi")
  "service" (dict "type" "ClusterIP")
  "spread" (dict "machines" "required" "zones" "preferred")
  "podDisruptionBudget" (dict "maxUnavailable" 1)
  "security" (dict "enabled" false "tls" "required")
  "networkPolicy" (dict "enabled" false "from" (list (dict "podSelector" dict)))
  "podMonitor" (dict "enabled" false)
  "backup" (dict "enabled" false)
  "restore" (dict "enabled" false) -}}
{{- range $section, $values := $defaults -}}
{{- if kindIs "invalid" (index $.Values $section) }}{{ $_ := set $.Values $section $values }}{{ end -}}
{{- end -}}
{{- end }}
