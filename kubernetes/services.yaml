# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  selector: {app.kubernetes.io/name: quorate}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
# Names by which the nodes find each other, such as quorate-0.quorate-nodes.
apiVersion: v1
kind: Service
metadata:
  name: quorate-nodes
  labels: {app.kubernetes.io/name: quorate}
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: quorate}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
# For FALLBACK_SUFFIX: an address for each pod that outlives it, so no DNS cache has a stale one.
apiVersion: v1
kind: Service
metadata:
  name: quorate-0-peer
  labels: {app.kubernetes.io/name: quorate}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: quorate-0}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-1-peer
  labels: {app.kubernetes.io/name: quorate}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: quorate-1}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-2-peer
  labels: {app.kubernetes.io/name: quorate}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: quorate-2}
  ports:
    - {name: http, port: 8080, targetPort: http}
