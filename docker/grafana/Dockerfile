# Grafana with the configuration in this directory, owned by its user so that any file mode works.
FROM grafana/grafana:12.3.2
COPY --chown=472:0 provisioning /etc/grafana/provisioning/
COPY --chown=472:0 dashboards /var/lib/grafana-dashboards/
