apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  serviceName: quorate-nodes
  # A node not in CLUSTER_URLS waits until POST /v1/members adds it. Remove it the same way before scaling down.
  replicas: 3
  # A new cluster serves only once all of its nodes are up. Updates still go pod by pod, but undoing one that is
  # stuck needs the steps in docs/operate/upgrade.md.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: quorate}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quorate}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A machine that fails must not take two nodes with it. A pod that finds no machine waits for one.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: quorate}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: quorate}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Time for a leadership transfer and for requests in progress: together some 20 s at most.
      terminationGracePeriodSeconds: 30
      containers:
        - name: node
          image: quorate
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # Stays the same wherever the pod runs.
            - name: NODE_URL
              value: http://$(POD_NAME).quorate-nodes:8080
            # The initial members. An existing cluster uses its stored membership, so leave this unchanged.
            - name: CLUSTER_URLS
              value: http://quorate-0.quorate-nodes:8080,http://quorate-1.quorate-nodes:8080,http://quorate-2.quorate-nodes:8080
            - {name: FALLBACK_SUFFIX, value: -peer.$(POD_NAMESPACE).svc}
            # Any node accepts any request, so one service is enough.
            - {name: FOLLOWER_WRITES, value: forward}
            - {name: DATA_DIR, value: /var/lib/quorate}
            # For backup - and import. An emptyDir would block kubectl drain and the cluster autoscaler.
            - {name: TMPDIR, value: /var/lib/quorate}
            # An apply without the component "closed" must not serve the data of a secured cluster.
            - {name: UNSECURED_START, value: refuse}
          ports:
            - {name: http, containerPort: 8080}
          # While a node recovers from disk or catches up, /livez returns 200 and /readyz does not. So a recovering node
          # gets no requests and is not restarted.
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            # The node keeps serving until no service sends it new connections.
            preStop: {exec: {command: [sleep, "3"]}}
          resources:
            # 55 % of the memory is heap. A busy machine gives a node only the CPU that it requests: with too little, the
            # others consider it failed. No CPU limit: a throttled node would distort every percentile.
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {app.kubernetes.io/name: quorate}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 5Gi}}
