# Three nodes on three machines of a Docker Swarm. If one machine is lost, a spare takes its place.
#
#   for machine in a b c; do docker node update --label-add quorate=yes $machine; done
#   export QUORATE_IMAGE=registry.example/quorate:1 CLUSTER_URLS=http://a:8080,http://b:8080,http://c:8080
#   docker stack deploy --compose-file docker-stack.yml quorate
#   docker node update --label-add quorate=yes d           the spare, once the three nodes run
#
# A volume stays on its machine, so a node is known by its machine's name. A task that Swarm starts on another machine is
# another node, and asks for the place of the one that is gone. docs/operations.md says more.

version: "3.8"

services:
  node:
    image: "${QUORATE_IMAGE:-quorate:latest}"
    environment:
      # Not a name in the overlay network: a task has one only while it is healthy, and a node has to be reached before,
      # to catch up, and afterwards, to hand over. If DNS does not know the machines, list them under extra_hosts.
      NODE_URL: "http://{{.Node.Hostname}}:8080"
      NODE_ID: "{{.Node.Hostname}}:8080"
      # Who begins a new cluster. It says nothing to a cluster that exists, so leave it as it is.
      CLUSTER_URLS: "${CLUSTER_URLS:?takes the URLs of the first three machines, such as http://a:8080,http://b:8080,http://c:8080}"
      SPARE_FOR: http://quorate:8080
      # The leader and one follower are two of three nodes. The default would need both followers.
      WRITE_QUORUM: 1
      # Any node takes any request, so one address is enough.
      FOLLOWER_WRITES: forward
      DATA_DIR: /var/lib/quorate
    networks:
      clients: {aliases: [quorate]}
    ports:
      - {target: 8080, published: 8080, mode: host}
    volumes:
      - data:/var/lib/quorate
      - {type: tmpfs, target: /tmp}
    read_only: true
    cap_drop: [ALL]
    # Swarm has one check for two questions. A node is healthy once it has been ready, so that clients and updates wait
    # for it. From then on it only has to live: restarting nodes that lack a leader would not give them one.
    # A node that was removed is restarted, so that it gets no clients while it is a spare.
    healthcheck:
      test: >-
        if [ -e /tmp/was-ready ];
        then /opt/quorate/livez && ! /opt/quorate/livez /readyz | grep 'was removed';
        else /opt/quorate/livez /readyz && : >/tmp/was-ready; fi
      interval: 3s
      timeout: 3s
      start_period: 24h
      retries: 10
    # For the handover of the leadership, and for requests in progress.
    stop_grace_period: 30s
    deploy:
      replicas: 3
      # The name quorate has the addresses of all healthy nodes. This needs no IPVS in the kernel.
      endpoint_mode: dnsrr
      placement:
        constraints: [node.labels.quorate == yes]
        max_replicas_per_node: 1
      # A node stops only when the one before it has caught up and counts. A leader hands over first.
      update_config: &one-by-one
        parallelism: 1
        order: stop-first
        failure_action: pause
      rollback_config: *one-by-one
      resources:
        # 40 % of the memory is heap. No CPU limit: a throttled node would distort every percentile.
        limits: {memory: 1G}

networks:
  clients: {driver: overlay, attachable: true}

volumes:
  data:
