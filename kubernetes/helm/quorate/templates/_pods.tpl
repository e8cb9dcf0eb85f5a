{{/* The fields that all pods share. */}}
{{- define "quorate.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- $context := deepCopy (.Values.podSecurityContext | default dict) }}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- /* OpenShift assigns IDs from the namespace's range, and refuses the image's. */}}
{{- range list "runAsUser" "runAsGroup" "fsGroup" }}
{{- if eq (toString (get $context .)) "10001" }}{{ $_ := unset $context . }}{{ end }}
{{- end }}
{{- end }}
securityContext: {{ toJson $context }}
{{- range $field, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $field }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields that all containers share. */}}
{{- define "quorate.container" -}}
{{- $tag := include "quorate.text" (.Values.image.tag | default .Chart.AppVersion) -}}
{{- /* files/members.sh checks the image itself, whatever its tag. */ -}}
{{- if regexMatch `^v?(0[.][12]|1[.][0-6])($|[-.@_])` $tag -}}
{{- fail (printf "image.tag: this chart cannot run release %s; set 2.0 or later, or keep the chart of that release" $tag) -}}
{{- end -}}
image: "{{ .Values.image.repository }}:{{ $tag }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{/* No Service or disruption budget of the nodes selects these labels. */}}
{{- define "quorate.toolLabels" -}}
app.kubernetes.io/name: quorate-tools
app.kubernetes.io/instance: {{ include "quorate.instance" . | quote }}
{{- end }}

{{/* Ends with the annotations, so that more can follow. */}}
{{- define "quorate.toolMetadata" -}}
labels: {{ merge (include "quorate.toolLabels" . | fromYaml) .Values.podLabels | toJson }}
annotations: {{- merge (dict "kubectl.kubernetes.io/default-container" "tool") .Values.podAnnotations | toYaml | nindent 2 }}
{{- end }}

{{/* The variables with which a command reaches the cluster as its administrator. */}}
{{- define "quorate.adminVariables" -}}
- {name: QUORATE_URL, value: "{{ include "quorate.scheme" . }}://{{ include "quorate.name" . }}:8080"}
{{- if .Values.security.enabled }}
- {name: QUORATE_CA, value: /access/ca.crt}
- {name: QUORATE_TOKEN_FILE, value: /access/token}
{{- end }}
{{- end }}

{{/* Their files. Optional, because the hook of the upgrade that creates the secrets runs before they exist. */}}
{{- define "quorate.accessVolume" -}}
- name: access
  projected:
    sources:
      - secret: {name: {{ include "quorate.certificateSecret" . | quote }}, optional: true, items: [{key: ca.crt, path: ca.crt}]}
      - secret: {name: {{ include "quorate.tokenSecret" . | quote }}, optional: true, items: [{key: admin, path: token}]}
{{- end }}

{{/* A claim that outlives the release. Takes the context, the suffix of the name, and values with size and storageClass. */}}
{{- define "quorate.keptClaim" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "quorate.metadata" (initial .) | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ (last .).size }}}}
  {{- with (last .).storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
{{- end }}

{{/*
The spec of a pod that runs a bash script as the cluster's administrator.
Takes root and script, and optionally the script's argument, and backups to mount them.
*/}}
{{- define "quorate.tool" -}}
{{- $name := include "quorate.name" .root -}}
{{- $values := .root.Values -}}
{{ include "quorate.pod" .root }}
restartPolicy: Never
terminationGracePeriodSeconds: 1
containers:
  - name: tool
    {{- include "quorate.container" .root | nindent 4 }}
    command:
      - bash
      - -c
      - |
        {{- /* Kubernetes would expand $(NAME), and turns $$ into $. */}}
        {{- .script | trim | replace "$" "$$" | nindent 8 }}
    {{- with .argument }}
    args: [bash, {{ . }}]
    {{- end }}
    workingDir: /tmp
    env:
      - {name: NAME, value: {{ quote $name }}}
      - {name: REPLICAS, value: {{ quote $values.replicaCount }}}
      {{- include "quorate.adminVariables" .root | nindent 6 }}
      {{- if .backups }}
      - {name: KEEP, value: {{ quote $values.backup.keep }}}
      {{- end }}
    resources: {{ toJson $values.toolResources }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      {{- if $values.security.enabled }}
      - {name: access, mountPath: /access, readOnly: true}
      {{- end }}
      {{- if .backups }}
      - {name: backups, mountPath: /backups}
      {{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  {{- if $values.security.enabled }}
  {{- include "quorate.accessVolume" .root | nindent 2 }}
  {{- end }}
  {{- if .backups }}
  - name: backups
    persistentVolumeClaim: {claimName: {{ $values.backup.existingClaim | default (print $name "-backups") | quote }}}
  {{- end }}
{{- end }}

{{/* The same as a Job's template. */}}
{{- define "quorate.toolTemplate" -}}
metadata: {{- include "quorate.toolMetadata" .root | nindent 2 }}
spec: {{- include "quorate.tool" . | nindent 2 }}
{{- end }}
