# Three nodes on three machines of a Docker Swarm. If one machine is lost, a spare replaces it.
#
#   for machine in a b c; do docker node update --label-add quorate=yes $machine; done
#   export QUORATE_IMAGE=registry.example/quorate:1 CLUSTER_URLS=http://a:8080,http://b:8080,http://c:8080
#   export OPEN_PORT=8080                                  only once a firewall or security settings protect that port
#   docker stack deploy --compose-file docker-stack.yml quorate
#   docker node update --label-add quorate=yes d           the spare, once the three nodes run
#
# A volume stays on its machine, so a node is identified by its machine's name. A task that Swarm starts on another
# machine is a new node, which requests to replace the lost one. See docs/operate/deploy.md.

version: "3.8"

services:
  node:
    image: "${QUORATE_IMAGE:-quorate:latest}"
    environment:
      # Not an overlay network name: a task has one only while it is healthy, but a node must be reachable earlier, to
      # catch up, and later, to transfer leadership. If DNS does not resolve the machines, list them under extra_hosts.
      NODE_URL: "http://{{.Node.Hostname}}:${OPEN_PORT}"
      NODE_ID: "{{.Node.Hostname}}:${OPEN_PORT}"
      # The initial members. An existing cluster uses its stored membership, so leave this unchanged.
      CLUSTER_URLS: "${CLUSTER_URLS:?set it to the URLs of the first three machines, such as http://a:8080,http://b:8080,http://c:8080}"
      SPARE_FOR: http://quorate:8080
      # Any node accepts any request, so one address is enough.
      FOLLOWER_WRITES: forward
      LOG_LEVEL: "${LOG_LEVEL:-}"
      DATA_DIR: /var/lib/quorate
      # A deployment that lacks your security settings must not serve the data of a secured cluster.
      UNSECURED_START: "${UNSECURED_START:-refuse}"
    networks:
      clients: {aliases: [quorate]}
    ports:
      # The nodes reach each other through this port, and Swarm cannot publish it on only one address. So it has no
      # default. The message must have no hyphen, which Docker would take for the start of a default.
      - target: 8080
        published: "${OPEN_PORT:?anyone who reaches a machine could read and write everything; secure the nodes or limit the port with a firewall, then set OPEN_PORT=8080}"
        mode: host
    volumes:
      - data:/var/lib/quorate
      - {type: tmpfs, target: /tmp}
    read_only: true
    cap_drop: [ALL]
    # Swarm has one check for both readiness and liveness. The check tests readiness until the node has been ready once,
    # so that clients and updates wait for it, and then only liveness: restarting leaderless nodes would not help.
    # A removed node is restarted, so that it gets no clients while it is a spare.
    healthcheck:
      test: >-
        if [ -e /tmp/was-ready ];
        then /opt/quorate/livez && ! /opt/quorate/livez /readyz | grep '"removed":true';
        else /opt/quorate/livez /readyz && : >/tmp/was-ready; fi
      interval: 3s
      timeout: 3s
      start_period: 24h
      retries: 10
    # Time for a leadership transfer and for requests in progress.
    stop_grace_period: 30s
    deploy:
      replicas: 3
      # The name quorate resolves to all healthy nodes. This needs no IPVS in the kernel.
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.quorate == yes]
        max_replicas_per_node: 1
      # A node stops only after the previous one has caught up and is a voter. A leader transfers leadership first.
      update_config: &one-by-one
        parallelism: 1
        order: stop-first
        # Swarm notices a failed task a moment after it could move on. Without a delay, it would stop a second node.
        delay: 10s
        monitor: 60s
        failure_action: pause
      rollback_config: *one-by-one
      resources:
        # 55 % of the memory is heap. No CPU limit: a throttled node would distort every percentile.
        limits: {memory: 1G}

networks:
  clients: {driver: overlay, attachable: true}

volumes:
  data:
