{{- include "quorate.restoreEmptiedSections" . -}}
{{- /* Each secret is generated once, and then read back from the cluster. Like the volumes, it outlives the release. */}}
{{- $name := include "quorate.name" . }}
{{- $namespace := .Release.Namespace }}
{{- $security := .Values.security }}
{{- /* Without a cluster, as in helm template, even a list is empty, and each rendering generates other secrets. */}}
{{- $offline := not (lookup "apps/v1" "StatefulSet" $namespace "") }}
{{- $once := "# Another rendering must not replace this. To apply more than one, set security.existingCertificateSecret and existingTokenSecret.\nimmutable: true" }}
{{- if and (not $security.enabled) (or $security.existingCertificateSecret $security.existingTokenSecret $security.clients) }}
{{- fail "security: has secrets or clients, but the cluster would be unauthenticated; set security.enabled=true" }}
{{- end }}
{{- if and $security.existingTokenSecret $security.clients }}
{{- fail "security.clients: has no effect with existingTokenSecret; add the lines to that secret" }}
{{- end }}
{{- if and $security.existingCertificateSecret $security.extraNames }}
{{- fail "security.extraNames: has no effect with existingCertificateSecret; add the names to that certificate" }}
{{- end }}

{{- /* A secret that is absent or empty passes, because a controller such as cert-manager may still write it. */}}
{{- $tokenKeys := ternary (list "clients" "admin" "metrics") (list "clients" "admin") .Values.podMonitor.enabled }}
{{- range $value, $keys := dict "existingCertificateSecret" (list "tls.crt" "tls.key" "ca.crt") "existingTokenSecret" $tokenKeys }}
{{- with $secret := get $security $value }}
{{- $data := (lookup "v1" "Secret" $namespace $secret).data | default dict }}
{{- range $keys }}
{{- if and $data (not (get $data .)) }}
{{- fail (printf "security.%s: the secret %s lacks the key %s; it needs %s" $value $secret . (join ", " $keys)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if and $security.enabled (not $security.existingCertificateSecret) }}
{{- $hosts := prepend ($security.extraNames | default list) "localhost" }}
{{- range list "" (print "." $namespace) (printf ".%s.svc" $namespace) (printf ".%s.svc.%s" $namespace .Values.clusterDomain) }}
{{- $hosts = concat $hosts (list (print $name .) (printf "*.%s-nodes%s" $name .)) }}
{{- end }}
{{- $ca := (lookup "v1" "Secret" $namespace (print $name "-ca")).data }}
{{- $stored := lookup "v1" "Secret" $namespace (print $name "-certificate") }}
{{- $certificate := $stored.data }}
{{- if and $certificate (not $ca) }}
{{- fail (printf "the secret %s-certificate exists without %s-ca; set security.existingCertificateSecret to keep using it" $name $name) }}
{{- end }}
{{- if not $ca }}
{{- $new := genCA (print $name " CA") 7300 }}
{{- $ca = dict "tls.crt" (b64enc $new.Cert) "tls.key" (b64enc $new.Key) }}
{{- end }}
{{- if ne (dig "metadata" "annotations" "quorate.io/hosts" "" $stored) (join "," $hosts) }}
{{- $addresses := list "127.0.0.1" }}
{{- $names := list }}
{{- range $hosts }}
{{- if regexMatch "^[0-9.]+$|:" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
{{- end }}
{{- $new := genSignedCert $name $addresses $names 825 (buildCustomCert (get $ca "tls.crt") (get $ca "tls.key")) }}
{{- $certificate = dict "tls.crt" (b64enc $new.Cert) "tls.key" (b64enc $new.Key) "ca.crt" (get $ca "tls.crt") }}
{{- end }}
---
# No pod mounts the CA's key.
apiVersion: v1
kind: Secret
metadata:
  {{- include "quorate.metadata" (list . "-ca") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
type: kubernetes.io/tls
{{- if $offline }}
{{ $once }}
{{- end }}
data: {{- toYaml $ca | nindent 2 }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "quorate.metadata" (list . "-certificate") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
    quorate.io/hosts: {{ join "," $hosts | quote }}
type: kubernetes.io/tls
{{- if $offline }}
{{ $once }}
{{- end }}
data: {{- toYaml $certificate | nindent 2 }}
{{- end }}

{{- if and $security.enabled (not $security.existingTokenSecret) }}
{{- $stored := lookup "v1" "Secret" $namespace (print $name "-clients") }}
{{- $lines := $security.clients | default list }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "quorate.metadata" (list . "-clients") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
{{- if $offline }}
{{ $once }}
{{- end }}
data:
  {{- range list "admin" "metrics" }}
  {{- $token := dig "data" . "" $stored | b64dec | default (print "quorate_" (randAlphaNum 43)) }}
  {{- $lines = append $lines (printf "%s sha256:%s %s" . (sha256sum $token) .) }}
  {{ . }}: {{ b64enc $token }}
  {{- end }}
  clients: {{ print (join "\n" $lines) "\n" | b64enc }}
{{- end }}

{{- if $security.enabled }}
---
# Outlives the release as its volumes do, so that a later install cannot serve them unauthenticated.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "quorate.metadata" (list . "-secured") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
{{- end }}
