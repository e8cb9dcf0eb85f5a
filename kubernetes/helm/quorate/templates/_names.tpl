{{- define "quorate.instance" -}}
{{ .Values.instanceOverride | default .Release.Name }}
{{- end }}

{{/* A release name may have dots, a leading digit and 53 characters. A Service's name, with our suffixes, may not. */}}
{{- define "quorate.name" -}}
{{- $instance := include "quorate.instance" . -}}
{{- $name := ternary $instance (print $instance "-quorate") (contains "quorate" $instance) -}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" $name) -}}
{{- $name = printf "q-%s-%s" ($name | replace "." "-" | trunc 29) (sha256sum $instance | trunc 8) -}}
{{- end -}}
{{- .Values.fullnameOverride | default $name -}}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ include "quorate.instance" . | quote }}
{{- end }}

{{/* Takes the context and the suffix of the name. Ends with the labels, so that more can follow. */}}
{{- define "quorate.metadata" -}}
{{- $root := first . -}}
name: {{ include "quorate.name" $root }}{{ last . }}
namespace: {{ quote $root.Release.Namespace }}
labels:
  {{- include "quorate.selector" $root | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service }}
  helm.sh/chart: {{ $root.Chart.Name }}-{{ $root.Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "quorate.tls" -}}
{{ ternary .Values.security.tls "off" .Values.security.enabled }}
{{- end }}

{{- define "quorate.scheme" -}}
{{ ternary "https" "http" (eq (include "quorate.tls" .) "required") }}
{{- end }}

{{- define "quorate.certificateSecret" -}}
{{ .Values.security.existingCertificateSecret | default (print (include "quorate.name" .) "-certificate") }}
{{- end }}

{{- define "quorate.tokenSecret" -}}
{{ .Values.security.existingTokenSecret | default (print (include "quorate.name" .) "-clients") }}
{{- end }}

{{/* Helm would print a large number from a values file as 1e+06. */}}
{{- define "quorate.text" -}}
{{ ternary . (toJson .) (kindIs "string" .) }}
{{- end }}
