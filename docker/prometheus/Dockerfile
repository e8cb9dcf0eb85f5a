# Prometheus with the configuration in this directory, owned by its user so that any file mode works.
FROM prom/prometheus:v3.13.2
COPY --chown=65534:65534 prometheus.yml prometheus.closed.yml nodes.yml alerts.yml /etc/prometheus/
