# Needs two secrets. Nodes reload them when they change, so nothing has to restart:
#
#   quorate-certificate  tls.crt, tls.key and ca.crt, as cert-manager writes them, too. One certificate serves all nodes:
#                        it names *.quorate-nodes for them, and the names in docs/operate/kubernetes.md for clients
#   quorate-clients      clients, with the lines that quorate token prints
#
# NODE_URL and CLUSTER_URLS stay as they are: between secured nodes, http:// means TLS, too.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - {name: TLS_CERT, value: /access/certificate/tls.crt}
            - {name: TLS_KEY, value: /access/certificate/tls.key}
            - {name: TLS_CA, value: /access/certificate/ca.crt}
            - {name: AUTH_FILE, value: /access/clients/clients}
          startupProbe: {httpGet: {scheme: HTTPS}}
          livenessProbe: {httpGet: {scheme: HTTPS}}
          readinessProbe: {httpGet: {scheme: HTTPS}}
          volumeMounts:
            - {name: certificate, mountPath: /access/certificate, readOnly: true}
            - {name: clients, mountPath: /access/clients, readOnly: true}
      volumes:
        - name: certificate
          secret: {secretName: quorate-certificate, defaultMode: 0440}
        - name: clients
          secret: {secretName: quorate-clients, defaultMode: 0440}
