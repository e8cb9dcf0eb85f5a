# A leader and five followers, as in the lab: 0.1 to 1.0 ms of injected delay on each link.
#
#   docker compose up --build               the cluster, on ports 8080 (leader) to 8085 of this machine
#   WRITE_QUORUM=4 docker compose up        with another default quorum
#   docker compose run --rm loadgen --lab-experiment
#                                           measures it from inside the network; the report goes to out/
#   docker compose --profile metrics up     with Prometheus on port 8089 and Grafana on 8088
#   docker compose --profile backup up      with a continuous backup; see docs/operate/backups.md
#   docker compose run --rm tool COMMAND    runs a command, such as history or revert, beside that backup
#   COMPOSE_PROJECT_NAME=second QUORATE_PORTS=908 QUORATE_TAG=second docker compose up --build
#                                           a second cluster with its own data, on ports 9080 to 9085
#
# Without COMPOSE_PROJECT_NAME, Compose names the project after its folder, so copies in two folders of the same name
# are one cluster. QUORATE_TAG keeps their images apart. Set the variables for each command, or in a file .env beside
# this one.
#
# Each node keeps its data on its own volume. Confirmed writes survive when any node, or all of them, are killed. The
# others replace a failed leader.
# docker compose down keeps the volumes, down --volumes removes them, and can remove the backup's too.
#
# Variables: WRITE_QUORUM, MIN_DELAY_MS, MAX_DELAY_MS; LOG_FORMAT, LOG_LEVEL, FAILOVER, FOLLOWER_WRITES, AUDIT_PREFIXES,
# MIN_WRITE_QUORUM and UNSECURED_START of the nodes;
# QUORATE_PORTS, all but the last digit of the ports (908 gives 9080 to 9085); QUORATE_TAG of the images; REVISION, shown
# in their labels; BACKUP_KEEP_FOR, how far back the continuous backup reaches, and BACKUP_MIN_FREE, the space that it
# leaves free.

x-node: &node
  image: "quorate:${QUORATE_TAG:-latest}"
  pull_policy: never # it is built here
  restart: unless-stopped
  stop_grace_period: 30s # for a leadership transfer and for requests in progress
  read_only: true
  tmpfs: [/tmp] # the only writable path besides the volume
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # No CPU limit: a throttled node would distort every percentile.
  mem_limit: 512m
  pids_limit: 200
  # The same as in the image, because Podman leaves it out of the images that it builds.
  healthcheck:
    test: [CMD, /opt/quorate/livez]
    interval: 10s
    timeout: 3s
    start_period: 20s
    retries: 3

# Monitoring, with as few privileges as a node. The images contain copies of the settings, because the containers run as
# users who may not be allowed to read the files of this folder.
x-watcher: &watcher
  profiles: [metrics]
  pull_policy: never # it is built here
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
  pids_limit: 200

x-environment: &environment
  LOG_FORMAT: "${LOG_FORMAT:-text}"
  LOG_LEVEL: "${LOG_LEVEL:-}"
  MIN_WRITE_QUORUM: "${MIN_WRITE_QUORUM:-}" # a restore needs the value of the cluster that was backed up
  FAILOVER: "${FAILOVER:-}" # empty: the cluster's stored setting
  FOLLOWER_WRITES: "${FOLLOWER_WRITES:-forward}"
  AUDIT_PREFIXES: "${AUDIT_PREFIXES:-}"
  # A command that lacks docker-compose.closed.yml must not serve the data of a secured cluster.
  UNSECURED_START: "${UNSECURED_START:-refuse}"
  EVENT_LOOPS: 1 # the nodes share one machine
  DATA_DIR: /var/lib/quorate

services:
  # Only this service builds the image; the others use it.
  follower-1:
    <<: *node
    build:
      context: .
      target: node
      args: {REVISION: "${REVISION:-unknown}"}
    hostname: follower-1
    environment:
      <<: *environment
      ROLE: follower
      PORT: 8081
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}1"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}1:8081"]
    volumes: ["follower-1:/var/lib/quorate"]
  follower-2:
    <<: *node
    hostname: follower-2
    environment:
      <<: *environment
      ROLE: follower
      PORT: 8082
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}2"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}2:8082"]
    volumes: ["follower-2:/var/lib/quorate"]
  follower-3:
    <<: *node
    hostname: follower-3
    environment:
      <<: *environment
      ROLE: follower
      PORT: 8083
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}3"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}3:8083"]
    volumes: ["follower-3:/var/lib/quorate"]
  follower-4:
    <<: *node
    hostname: follower-4
    environment:
      <<: *environment
      ROLE: follower
      PORT: 8084
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}4"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}4:8084"]
    volumes: ["follower-4:/var/lib/quorate"]
  follower-5:
    <<: *node
    hostname: follower-5
    environment:
      <<: *environment
      ROLE: follower
      PORT: 8085
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}5"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}5:8085"]
    volumes: ["follower-5:/var/lib/quorate"]

  # Does not wait for the followers: after a restart of all, they would elect one of themselves in the meantime.
  leader:
    <<: *node
    hostname: leader
    environment:
      <<: *environment
      ROLE: leader
      PORT: 8080
      ADVERTISE_URL: "http://127.0.0.1:${QUORATE_PORTS:-808}0"
      FOLLOWER_URLS: "http://follower-1:8081,http://follower-2:8082,http://follower-3:8083,http://follower-4:8084,http://follower-5:8085"
      WRITE_QUORUM: "${WRITE_QUORUM:-}" # empty: 3 in a new cluster, else the stored quorum
      MIN_DELAY_MS: "${MIN_DELAY_MS:-0.1}"
      MAX_DELAY_MS: "${MAX_DELAY_MS:-1.0}"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}0:8080"]
    volumes: ["leader:/var/lib/quorate"]

  backup: &backup
    <<: *node
    profiles: [backup]
    command: [backup, --follow, backups, --keep, "${BACKUP_KEEP_FOR:-7d}", --min-free, "${BACKUP_MIN_FREE:-auto}"]
    working_dir: /var/lib/quorate
    environment:
      QUORATE_COMMAND: docker compose run --rm tool
      QUORATE_URL: "http://leader:8080,http://follower-1:8081,http://follower-2:8082,http://follower-3:8083,http://follower-4:8084,http://follower-5:8085"
      TMPDIR: /var/lib/quorate # /tmp counts as memory
    volumes: ["backup:/var/lib/quorate"]
    # Unhealthy once the backup has fallen behind. Each check starts a JVM, so checks are rare.
    healthcheck:
      test: [CMD, quorate, verify, backups, --quick, --max-age, 1m]
      interval: 1m
      timeout: 30s
      retries: 2

  # For commands, which find the continuous backup in the folder "backups".
  tool:
    <<: *backup
    profiles: [tool]
    command: [help]
    restart: "no"
    healthcheck: {disable: true}
    # Commands print values, and Docker logs a container's output even while it goes to your terminal or a pipe.
    logging: {driver: none}

  loadgen:
    profiles: [loadgen]
    image: "quorate-loadgen:${QUORATE_TAG:-latest}"
    pull_policy: never
    build:
      context: .
      target: loadgen
      args: {REVISION: "${REVISION:-unknown}"}
    environment:
      QUORATE_COMMAND: docker compose run --rm loadgen
      # All nodes; loadgen finds the current leader among them.
      LEADER_URL: "http://leader:8080,http://follower-1:8081,http://follower-2:8082,http://follower-3:8083,http://follower-4:8084,http://follower-5:8085"
    # Starts as root only to switch to the user who owns this file on the host, so that the report belongs to that user.
    user: root
    cap_drop: [ALL]
    cap_add: [CHOWN, SETGID, SETUID]
    volumes: # z: SELinux lets the container see them
      - ./docker-compose.yml:/host-owner:ro,z
      - ./out:/out:z
    read_only: true
    tmpfs: [/tmp]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 1g
    pids_limit: 200
    depends_on:
      leader: {condition: service_healthy}
      follower-1: {condition: service_healthy}
      follower-2: {condition: service_healthy}
      follower-3: {condition: service_healthy}
      follower-4: {condition: service_healthy}
      follower-5: {condition: service_healthy}

  prometheus:
    <<: *watcher
    image: "quorate-prometheus:${QUORATE_TAG:-latest}"
    build: docker/prometheus
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=7d
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}9:9090"]
    volumes: ["prometheus:/prometheus"]

  # Anonymous, read-only access to the dashboard.
  grafana:
    <<: *watcher
    image: "quorate-grafana:${QUORATE_TAG:-latest}"
    build: docker/grafana
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      # Either way to log in would accept the administrator's default password.
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana-dashboards/quorate.json
      # No outbound requests.
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    ports: ["127.0.0.1:${QUORATE_PORTS:-808}8:3000"]
    volumes: ["grafana:/var/lib/grafana"]
    depends_on: [prometheus]

volumes:
  leader:
  follower-1:
  follower-2:
  follower-3:
  follower-4:
  follower-5:
  backup:
  prometheus:
  grafana:
