# prometheus.yml for docker-compose.closed.yml, with TLS and a token.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: quorate
    scheme: https
    tls_config: {ca_file: /access/ca.pem}
    authorization: {credentials_file: /access/metrics-token}
    file_sd_configs: [{files: [nodes.yml]}]
