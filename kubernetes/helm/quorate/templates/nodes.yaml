{{- include "quorate.restoreEmptiedSections" . -}}
{{- $name := include "quorate.name" . }}
{{- $tls := include "quorate.tls" . }}
{{- $scheme := include "quorate.scheme" . }}
{{- /* All aliases of the chart share .Release, so each one leaves its labels and its name there. */}}
{{- range list (print "instance " (include "quorate.instance" .)) (print "name " $name) }}
{{- if hasKey $.Release . }}
{{- fail (printf "instanceOverride: %s and %s have the same %s, and would select each other's pods; give each its own" (get $.Release .) $.Chart.Name .) }}
{{- end }}
{{- $_ := set $.Release . $.Chart.Name }}
{{- end }}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- if and (deepEqual .spec.selector.matchLabels (include "quorate.selector" $ | fromYaml)) (ne .metadata.name $name) }}
{{- fail (print "fullnameOverride: another name would start an empty cluster; set it to " .metadata.name) }}
{{- end }}
{{- $instance := dig "metadata" "labels" "app.kubernetes.io/instance" "" . }}
{{- $sameAlias := regexMatch (printf "^%s-[0-9]+[.]" $.Chart.Name) (dig "metadata" "labels" "helm.sh/chart" "" .) }}
{{- $sameRelease := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
{{- if and $sameAlias $sameRelease (ne $instance (include "quorate.instance" $)) (or (not $live) (eq .metadata.name $name)) }}
{{- fail (printf "instanceOverride: another one would abandon the cluster %s; set it to %s, and give a further cluster its own alias" .metadata.name $instance) }}
{{- end }}
{{- end }}
{{- if and .Values.restore.enabled .Values.restore.volume (dig "status" "readyReplicas" 0 $live) }}
{{- fail "restore.volume: the cluster is restored, and nodes that lose their volumes could return to the backup; set restore.enabled=false" }}
{{- end }}
{{- $running := $live | dig "metadata" "annotations" "quorate.io/tls" $tls }}
{{- $secured := lookup "v1" "ConfigMap" .Release.Namespace (print $name "-secured") }}
{{- $allowed := .Values.security.allowUnsecured }}
{{- if and $allowed .Values.security.enabled }}
{{- fail "security.allowUnsecured: would let a later change expose the secured cluster; set it to false" }}
{{- end }}
{{- if and (ne $running "off") (eq $tls "off") (not $allowed) }}
{{- fail "security.enabled: the secured cluster would become unauthenticated; keep it true, as with --reuse-values" }}
{{- end }}
{{- if and (eq $running "required") (eq $tls "off") }}
{{- fail "security.enabled: nodes with and without TLS cannot reach each other; first upgrade with security.tls=optional" }}
{{- end }}
{{- if and (not $live) (eq $tls "off") (not $allowed) (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name)) $secured }}
{{- fail (printf "security.enabled: the volumes of a secured cluster would be served unauthenticated; set it to true, or delete the ConfigMap %s-secured if the volumes belong to another cluster" $name) }}
{{- end }}
{{- /* A backup of an earlier release has no mark by which the nodes could refuse it. */}}
{{- if and (not $live) (eq $tls "off") (not $allowed) .Values.restore.enabled $secured }}
{{- fail (printf "security.enabled: the secured cluster %s would be restored unauthenticated; set it to true, or set security.allowUnsecured=true" $name) }}
{{- end }}
{{- /* After a rollback that the nodes have refused, the pods that still serve have TLS. */}}
{{- $refused := and $secured (ne (dig "status" "currentRevision" "" $live) (dig "status" "updateRevision" "" $live)) }}
{{- if and (eq $running "off") (eq $tls "required") (not $refused) }}
{{- fail "security.enabled: nodes with and without TLS cannot reach each other; first upgrade with security.enabled=true,security.tls=optional" }}
{{- end }}
{{- if and (or .Release.IsInstall .Values.restore.enabled) (or .Values.restore.volume .Values.restore.file) (not (and .Values.restore.enabled .Values.restore.volume .Values.restore.file)) }}
{{- fail "restore: volume and file need each other, and enabled=true; set all three, or neither volume nor file" }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "quorate.metadata" (list . "") | nindent 2 }}
  annotations: {quorate.io/tls: {{ quote $tls }}}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.replicaCount }}
  # A new cluster serves only once its founding members are all up. Updates still go pod by pod.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  # Nothing below depends on replicaCount, so scaling restarts no pod.
  template:
    metadata:
      labels: {{- merge (include "quorate.selector" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      {{- $nodes := dict "matchLabels" (include "quorate.selector" . | fromYaml) }}
      {{- $machine := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $nodes }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.spread.machines "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ toJson $machine }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {{ toJson $machine }}}
          {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" (eq .Values.spread.zones "required") }}
          labelSelector: {{ toJson $nodes }}
      terminationGracePeriodSeconds: 30
      {{- if .Values.restore.enabled }}
      initContainers:
        - name: restore
          {{- include "quorate.container" . | nindent 10 }}
          command:
            - bash
            - -c
            - |
              {{- .Files.Get "files/restore.sh" | trim | replace "$" "$$" | nindent 14 }}
          env:
            - {name: NAME, value: {{ quote $name }}}
            - {name: DATA_DIR, value: /var/lib/quorate}
            - {name: FILE, value: {{ print "/restore/" (.Values.restore.file | default "snapshot") | quote }}}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: restore, mountPath: /restore, readOnly: {{ not (empty .Values.restore.volume) }}}
      {{- end }}
      containers:
        - name: node
          {{- include "quorate.container" . | nindent 10 }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: NODE_URL
              value: http://$(POD_NAME).{{ $name }}-nodes:8080
            # The founding members. The job in members.yaml adds the others.
            - name: CLUSTER_URLS
              value: http://{{ $name }}-0.{{ $name }}-nodes:8080,http://{{ $name }}-1.{{ $name }}-nodes:8080,http://{{ $name }}-2.{{ $name }}-nodes:8080
            - {name: FALLBACK_SUFFIX, value: -peer.$(POD_NAMESPACE).svc}
            - {name: FOLLOWER_WRITES, value: forward}
            - {name: DATA_DIR, value: /var/lib/quorate}
            {{- if not (hasKey .Values.env "TMPDIR") }}
            # For backup - and import. An emptyDir would block kubectl drain and the cluster autoscaler.
            - {name: TMPDIR, value: /var/lib/quorate}
            {{- end }}
            # A rollback runs none of the checks above, so the nodes guard their own volumes.
            - {name: UNSECURED_START, value: {{ if $allowed }}allow{{ else }}refuse{{ end }}}
            {{- if not (hasKey .Values.env "ADVERTISE_URL") }}
            - name: ADVERTISE_URL
              value: {{ $scheme }}://$(POD_NAME).{{ $name }}-nodes.$(POD_NAMESPACE).svc:8080
            {{- end }}
            {{- if not (hasKey .Values.env "ZONE") }}
            # Empty unless Kubernetes copies this label from the machine.
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            {{- end }}
            {{- if .Values.security.enabled }}
            - {name: TLS_CERT, value: /access/certificate/tls.crt}
            - {name: TLS_KEY, value: /access/certificate/tls.key}
            - {name: TLS_CA, value: /access/certificate/ca.crt}
            - {name: AUTH_FILE, value: /access/clients/clients}
            # For kubectl exec. Unlike the node's certificate, a token also works through a follower.
            - {name: QUORATE_TOKEN_FILE, value: /access/clients/admin}
            {{- end }}
            {{- if eq $tls "optional" }}
            - {name: TLS, value: optional}
            {{- end }}
            {{- range $variable, $value := .Values.env }}
            {{- if regexMatch "^(PORT|ROLE|NODE_(ID|URL)|CLUSTER_URLS|FOLLOWER_(URLS|WRITES)|SPARE_FOR|FALLBACK_SUFFIX|DATA_DIR|TLS.*|AUTH_FILE|UNSECURED_START)$" $variable }}
            {{- fail (printf "env.%s: the chart manages this variable; remove it" $variable) }}
            {{- end }}
            - {name: {{ quote $variable }}, value: {{ include "quorate.text" $value | quote }}}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
          {{- $https := ternary ", scheme: HTTPS" "" .Values.security.enabled }}
          startupProbe:
            httpGet: {path: /livez, port: http{{ $https }}}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /livez, port: http{{ $https }}}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /readyz, port: http{{ $https }}}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            # The node keeps serving until no service sends it new connections.
            preStop: {exec: {command: [sleep, "3"]}}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            {{- if .Values.security.enabled }}
            - {name: certificate, mountPath: /access/certificate, readOnly: true}
            - {name: clients, mountPath: /access/clients, readOnly: true}
            {{- end }}
      {{- if or .Values.security.enabled .Values.restore.enabled }}
      volumes:
        {{- if .Values.security.enabled }}
        - name: certificate
          secret: {secretName: {{ include "quorate.certificateSecret" . | quote }}, defaultMode: 0440}
        - name: clients
          secret: {secretName: {{ include "quorate.tokenSecret" . | quote }}, defaultMode: 0440}
        {{- end }}
        {{- if .Values.restore.enabled }}
        - name: restore
          {{- .Values.restore.volume | default (dict "emptyDir" dict) | toYaml | nindent 10 }}
        {{- end }}
      {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {{- include "quorate.selector" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.persistence.size }}}}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
