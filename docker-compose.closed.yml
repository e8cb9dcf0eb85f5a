# Secures the cluster of docker-compose.yml: TLS on all ports, certificates for the nodes and tokens for clients.
#
#   printf '\nCOMPOSE_PATH_SEPARATOR=:\nCOMPOSE_FILE=docker-compose.yml:docker-compose.closed.yml\n' >>.env
#   docker compose up --build -d
#   curl --cacert out/access/ca.pem -H "Authorization: Bearer $(cat out/access/token)" https://127.0.0.1:8080/v1/status
#
# The service credentials creates the CA, the certificates and the first tokens at the first start. It runs before the
# nodes, and renews certificates that expire soon. Another client gets its token from
#
#   docker compose run --rm credentials token NAME ROLE

x-files: &files
  TLS_CA: /access/ca.pem
  AUTH_FILE: /access/clients

x-after-credentials: &after-credentials
  credentials: {condition: service_completed_successfully}

x-after-build: &after-build
  credentials: {condition: service_completed_successfully}
  follower-1: {condition: service_started} # follower-1 builds the nodes' image

x-credentials: &credentials
  # The nodes' image. It has its own name because it is needed before follower-1 builds that image.
  image: "quorate-credentials:${QUORATE_TAG:-latest}"
  pull_policy: never
  entrypoint: [/opt/quorate/credentials]
  environment:
    QUORATE_PORTS: "${QUORATE_PORTS:-808}"
  # Root is needed to chown each file to its reader, and the files in out/ to the owner of this checkout.
  user: root
  cap_drop: [ALL]
  cap_add: [CHOWN, DAC_OVERRIDE, FOWNER]
  volumes: # z: SELinux lets the container see them
    - ./docker-compose.yml:/host-owner:ro,z
    - ./out:/out:z
    - access:/access
  read_only: true
  tmpfs: [/tmp]
  network_mode: none
  logging: {driver: none} # it prints new tokens
  security_opt: ["no-new-privileges:true"]
  mem_limit: 256m
  pids_limit: 200

services:
  credentials:
    <<: *credentials
    build:
      context: .
      target: node
      args: {REVISION: "${REVISION:-unknown}"}

  # The backup's token has the role admin, so only a cluster that runs the backup or the tool gets it.
  backup-credentials:
    <<: *credentials
    profiles: [backup, tool]
    environment:
      FOR_BACKUP: "true"
      QUORATE_PORTS: "${QUORATE_PORTS:-808}"
    depends_on: *after-credentials

  follower-1:
    environment:
      <<: *files
      TLS_CERT: /access/follower-1/cert.pem
      TLS_KEY: /access/follower-1/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}1"
    volumes: ["access:/access:ro"]
    depends_on: *after-credentials
  follower-2:
    environment:
      <<: *files
      TLS_CERT: /access/follower-2/cert.pem
      TLS_KEY: /access/follower-2/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}2"
    volumes: ["access:/access:ro"]
    depends_on: *after-build
  follower-3:
    environment:
      <<: *files
      TLS_CERT: /access/follower-3/cert.pem
      TLS_KEY: /access/follower-3/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}3"
    volumes: ["access:/access:ro"]
    depends_on: *after-build
  follower-4:
    environment:
      <<: *files
      TLS_CERT: /access/follower-4/cert.pem
      TLS_KEY: /access/follower-4/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}4"
    volumes: ["access:/access:ro"]
    depends_on: *after-build
  follower-5:
    environment:
      <<: *files
      TLS_CERT: /access/follower-5/cert.pem
      TLS_KEY: /access/follower-5/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}5"
    volumes: ["access:/access:ro"]
    depends_on: *after-build
  leader:
    environment:
      <<: *files
      TLS_CERT: /access/leader/cert.pem
      TLS_KEY: /access/leader/key.pem
      ADVERTISE_URL: "https://127.0.0.1:${QUORATE_PORTS:-808}0"
    volumes: ["access:/access:ro"]
    depends_on: *after-build

  backup: &backup
    environment:
      QUORATE_COMMAND: docker compose -f docker-compose.yml -f docker-compose.closed.yml run --rm tool
      QUORATE_CA: /access/ca.pem
      QUORATE_TOKEN_FILE: /access/backup-token
      QUORATE_URL: "https://leader:8080,https://follower-1:8081,https://follower-2:8082,https://follower-3:8083,https://follower-4:8084,https://follower-5:8085"
    volumes: ["access:/access:ro"]
    depends_on:
      <<: *after-build
      backup-credentials: {condition: service_completed_successfully}

  tool: *backup

  loadgen:
    environment:
      QUORATE_CA: /access/ca.pem
      QUORATE_TOKEN_FILE: /access/token
      LEADER_URL: "https://leader:8080,https://follower-1:8081,https://follower-2:8082,https://follower-3:8083,https://follower-4:8084,https://follower-5:8085"
    volumes: ["access:/access:ro"]

  prometheus:
    command:
      - --config.file=/etc/prometheus/prometheus.closed.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=7d
    volumes: ["access:/access:ro"]
    depends_on: *after-credentials

volumes:
  access:
