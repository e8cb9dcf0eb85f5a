{{- include "quorate.restoreEmptiedSections" . -}}
{{- /*
Until TLS is required, anyone who reaches a node can act as a node. networkPolicy.enabled=false does not remove the
policy then, because --reuse-values carries that value over from charts in which it was the default.
*/}}
{{- $unprotected := ne (include "quorate.tls" .) "required" }}
{{- $admitsAddresses := false }}
{{- range .Values.networkPolicy.from }}
{{- if .ipBlock }}{{ $admitsAddresses = true }}{{ end }}
{{- end }}
{{- /* The policy would block most outside clients, but not those whose traffic enters at the pod's own machine. */}}
{{- if and $unprotected (has .Values.service.type (list "NodePort" "LoadBalancer")) (not $admitsAddresses) }}
{{- fail (printf "service.type: a %s would expose a cluster that is not secured; secure it with security.tls=required, or add the addresses that may connect to networkPolicy.from, as an ipBlock" .Values.service.type) }}
{{- end }}
{{- if or $unprotected .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "quorate.metadata" (list . "") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080, protocol: TCP}]
      from:
        - podSelector:
            matchLabels: {{- include "quorate.selector" . | nindent 14 }}
        - podSelector:
            matchLabels: {{- include "quorate.toolLabels" . | nindent 14 }}
        {{- range .Values.networkPolicy.from }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
