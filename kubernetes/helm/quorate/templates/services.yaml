{{- include "quorate.restoreEmptiedSections" . -}}
{{- /* Without appProtocol, a service mesh takes the port's name for its protocol. Users' objects refer to that name. */}}
{{- $protocol := get (dict "required" ", appProtocol: https" "optional" ", appProtocol: tcp") (include "quorate.tls" .) }}
{{- $port := printf "{name: http, port: 8080, targetPort: http%s}" $protocol }}
# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "quorate.metadata" (list . "") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- if ne .Values.service.type "ClusterIP" }}
  type: {{ .Values.service.type }}
  {{- end }}
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {{ $port }}
---
# The names of the nodes, which become ready only after they have found each other.
apiVersion: v1
kind: Service
metadata: {{- include "quorate.metadata" (list . "-nodes") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {{ $port }}
{{- range until (int .Values.replicaCount) }}
---
# For FALLBACK_SUFFIX: an address that outlives the pod, so no DNS cache has a stale one.
apiVersion: v1
kind: Service
metadata: {{- include "quorate.metadata" (list $ (printf "-%d-peer" .)) | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: {{ include "quorate.name" $ }}-{{ . }}}
  ports:
    - {{ $port }}
{{- end }}
