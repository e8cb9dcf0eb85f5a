package io.quorate.node.config;

import io.quorate.core.data.ZoneSettings;

/**
 * The environment variables that a node reads.
 *
 * <p>{@code --help} prints each variable's description, accepted values and default. Error messages
 * quote the accepted values. The manual's page is generated from all three, in this order.
 */
public enum Variable {
  ROLE(
      "follower",
      "leader or follower",
      "role at the first start; with a disk, later starts use the role that the node last had"),
  PORT("8080", "0 to 65535", "port to listen on; 0 picks a free one"),
  BIND_ADDRESS(
      "loopback; 0.0.0.0 with AUTH_FILE, and in the image",
      "an IP address or a host name",
      "address to listen on"),
  NODE_ID(
      "host:port",
      "host:port; if NODE_URL is set, 1 to 255 printable ASCII characters",
      "name of this node in status and logs"),
  NODE_URL(
      "http://NODE_ID", "an http or https URL without a path", "where other nodes reach this node"),
  ADVERTISE_URL(
      "NODE_URL",
      "an http or https URL; may have a path, which goes before /v1",
      "where followers redirect clients while this node leads, such as a proxy"),
  FOLLOWER_URLS(
      "none",
      "up to 63 different http or https URLs without a path, comma-separated, not including this node's own",
      "the followers of a leader"),
  CLUSTER_URLS(
      "none",
      "2 to 64 different http or https URLs without a path, comma-separated; only with NODE_URL, and"
          + " without ROLE and FOLLOWER_URLS",
      "all nodes of a new cluster; give every node the same list; the first node in it is the first leader"),
  SPARE_FOR(
      "none",
      "up to 64 different http or https URLs without a path, comma-separated; not with DATA_DIR=none",
      "makes this node a spare, which replaces a failed member; lists nodes of the cluster to monitor"),
  FALLBACK_SUFFIX(
      "none",
      "the end of a host name, such as -peer.default.svc",
      "forms a second host name to try if another node's name fails: with -peer.default.svc, a.nodes falls back to"
          + " a-peer.default.svc"),
  WRITE_QUORUM(
      "auto",
      "auto, 0, MIN_WRITE_QUORUM to the number of followers, majority or all",
      "followers that must acknowledge a write that does not specify w; auto is half of the nodes"
          + " in a new cluster, the stored value in an existing one, and majority with DATA_DIR=none"),
  MIN_WRITE_QUORUM(
      "auto",
      "auto, or 1 to the number of followers, at most 63",
      "lowest w above 0 that a write may request in a new cluster; must be the same on all nodes and"
          + " at every start; auto accepts every w, and with disks lets any minority of the nodes fail"),
  ZONE(
      "none",
      ZoneSettings.NAMES,
      "the failure domain of this node, such as a building or an availability zone"),
  WRITE_ZONES(
      "1",
      "1 to the number of nodes",
      "how many zones, including the leader's, must persist a write that does not specify zones"),
  LEADER_ZONE(
      "none",
      ZoneSettings.NAMES,
      "preferred zone of the leader; a voter there takes over once it has kept up for 5 x LINK_TIMEOUT_MS"),
  MIN_DELAY_MS(
      "0", "milliseconds from 0 to MAX_DELAY_MS", "lower bound of the delay injected on each link"),
  MAX_DELAY_MS(
      "0",
      "milliseconds from MIN_DELAY_MS to 60000",
      "upper bound of the delay injected on each link; leave it at 0 in production"),
  WRITE_TIMEOUT_MS(
      "5000",
      "1 to 3600000",
      "how long a write waits for its quorum if it does not specify timeout"),
  LINK_TIMEOUT_MS(
      "2000",
      "50 to 600000",
      "time until a silent node is considered lost; also the default of LEASE_MS, and the unit of the timers for elections, slow disks, lagging followers and hand-overs"),
  LEASE_MS(
      "LINK_TIMEOUT_MS",
      "50 to 600000",
      "longest read lease; if this is 2000 or less, the leader uses 500 ms on fast links, and otherwise every"
          + " failover takes longer than this; must be the same on all nodes"),
  COMPARE_INTERVAL_MS(
      "300000",
      "0 to 604800000",
      "pause between the leader's background comparisons of all replicas; 0 turns them off"),
  FAILOVER(
      "the stored value; automatic in a new cluster, and manual with DATA_DIR=none",
      "manual, or automatic unless DATA_DIR is none",
      "automatic: the nodes elect a new leader when theirs is lost; manual: an operator promotes"
          + " one"),
  FOLLOWER_WRITES(
      "forward",
      "forward or redirect",
      "what a follower does with writes and confirmed reads: forward them to the leader, or"
          + " redirect the client"),
  LINK_CONNECTIONS(
      "8", "1 to 256", "concurrent requests to a follower with injected delay or behind a proxy"),
  DATA_DIR(
      "quorate-data/port-PORT in the working directory; /var/lib/quorate in the image",
      "a directory that is empty, does not exist yet, or belongs to this node; or none, for memory only",
      "where this node keeps its data"),
  FSYNC(
      "always",
      "always, never, or interval: with a time from 1ms to 60s, such as interval:50ms",
      "when the log is fsynced; always: before a write is acknowledged"),
  SEGMENT_BYTES(
      "67108864",
      "2 x (1048576 + MAX_VALUE_BYTES) to 1073741824",
      "size of a log file; smaller on a disk with space for fewer than eight"),
  SNAPSHOT_BYTES(
      "268435456",
      "4096 to 1099511627776",
      "log size after which a snapshot replaces the log; if the last snapshot is larger, its size is used instead; under load, the growth of the store is added; a snapshot comes earlier if disk space is short"),
  MAX_STORE_BYTES(
      "half of the heap, less if MAX_VALUE_BYTES is large",
      "1024 to 1099511627776",
      "approximate limit of the leader's store; puts that need more are refused"),
  BACKLOG_BYTES(
      "64 MiB, at most an eighth of the heap; less if memory is short",
      "1024 to 1099511627776",
      "size of the most recent writes, kept for followers that are behind and for watches"),
  MAX_VALUE_BYTES(
      "1048576", "0 to 16777216", "size of the largest value, at most a tenth of the heap"),
  MAX_WAITING_WRITES(
      "65536",
      "1 to 16777216",
      "writes that may wait for their quorum; beyond it, all writes are refused"),
  MAX_PENDING_BYTES(
      "256 MiB, at most an eighth of the heap; less if memory is short",
      "1024 to 1099511627776",
      "memory that waiting and unconfirmed writes may use; beyond it, writes are refused, except small renewals and deletes"),
  MAX_UNCONFIRMED_WRITES(
      "10000",
      "1 to 16777216",
      "how many writes may be stuck or timed out; beyond it, new writes are refused if their w exceeds the"
          + " number of followers that are up to date"),
  MAX_TOMBSTONES(
      "1000000, at most a quarter of the heap",
      "0 to 1000000000",
      "deletes remembered for followers that are behind; fewer when the store is nearly full"),
  MAX_IDEMPOTENCY_KEYS(
      "100000",
      "0 to 16777216",
      "idempotency keys remembered; beyond it, writes with a new key are refused"),
  IDEMPOTENCY_MS("600000", "1 to 604800000", "minimum time that an idempotency key is remembered"),
  MAX_CLIENT_SLOTS(
      "100000, at most a sixteenth of the heap",
      "0 to 16777216",
      "how many slots of sequenced writes are remembered; beyond it, the oldest are dropped; 0 refuses such writes"),
  MAX_CONNECTIONS(
      "10000",
      "1 to 1000000",
      "client connections; fewer if the limit of open files requires it, and by default if memory is short"),
  MAX_REQUESTS(
      "100000",
      "1 to 16777216",
      "pending requests on all connections; beyond it, requests for keys are refused"),
  MAX_ANSWER_BYTES(
      "a quarter of the heap; less if memory is short",
      "1024 to 1099511627776",
      "size of responses that clients have not read yet; beyond it, requests for keys are refused, except renewals and deletes"),
  MAX_WATCHES("1000", "0 to 1000000", "open watches"),
  WATCH_HEARTBEAT_MS("5000", "20 to 3600000", "silence after which a watch gets a heartbeat"),
  ALLOWED_ORIGINS(
      "none",
      "up to 64 origins such as https://example.org, comma-separated, or * for any",
      "origins whose web pages may use this node (CORS); clients may also reach the node under these host names"),
  TLS(
      "required if TLS_CERT is set, otherwise off",
      "off, or with TLS_CERT and TLS_KEY: optional or required",
      "whether this port uses TLS; optional also accepts plain HTTP, for migrating a cluster to TLS"),
  TLS_CERT(
      "none",
      "a PEM file, only together with TLS_KEY",
      "this node's certificate, followed by those of its issuers; read again when it changes"),
  TLS_KEY(
      "none",
      "a PEM file without a passphrase, only together with TLS_CERT",
      "the private key of the certificate"),
  TLS_CA(
      "none: other nodes need no certificate",
      "a PEM file with one or more certificates",
      "with TLS_CERT, the CAs of the nodes' certificates: only peers with a certificate from one of them"
          + " may replicate; read again when it changes"),
  CLUSTER_TOKEN(
      "none",
      "16 to 256 letters, digits and ._~+/=-",
      "shared secret that authenticates nodes to each other if there is no TLS_CA"),
  CLUSTER_TOKEN_FILE(
      "none",
      "a file with such tokens, without CLUSTER_TOKEN",
      "cluster tokens from a file: the first is sent, all are accepted; read again when it changes"),
  AUTH_FILE(
      "none: clients need no token",
      "a file with lines that ./quorate token prints, only with TLS_CERT and TLS_CA, or with"
          + " CLUSTER_TOKEN",
      "the clients and their roles; read again when it changes"),
  UNSECURED_START(
      "refuse",
      "refuse, warn or allow",
      "what a node does if it starts without AUTH_FILE, but its data was previously protected by one"),
  AUDIT_PREFIXES(
      "none",
      "* or up to 64 key prefixes, percent-encoded and separated by commas or spaces, such as config/,locks/",
      "the keys whose writes the leader adds to the audit log; set the same on all nodes"),
  HEADER_TIMEOUT_MS("10000", "1 to 3600000", "time to read a request head, from its first byte"),
  BODY_TIMEOUT_MS(
      "60000",
      "1 to 3600000",
      "time to read a request body, from its first byte; ten times as long for requests from other nodes"),
  ANSWER_TIMEOUT_MS("30000", "4 to 3600000", "how long a client may stop reading its response"),
  IDLE_TIMEOUT_MS(
      "60000",
      "4 to 3600000",
      "how long a connection may be idle; 1.5 times as long after its first request, ten times as"
          + " long for other nodes"),
  EVENT_LOOPS(
      "auto",
      "auto or 1 to 64",
      "threads that serve connections; auto is one for every two processors, and at most 8; set 1"
          + " if several nodes share a machine"),
  TRANSPORT("auto", "auto, epoll, io_uring or nio", "Netty transport; auto prefers epoll to nio"),
  STOP_TIMEOUT_MS(
      "5000",
      "0 to 600000",
      "how long a stopping node waits for each of a switchover, requests in progress and its disk"),
  LOG_FORMAT("text", "text or json", "format of the log on standard error"),
  LOG_LEVEL(
      "info",
      "debug, info, warn or error",
      "least severe lines to log; debug adds connections and the steps of elections; the audit log is written at every level"),
  EXIT_ON_STDIN_CLOSE(
      "false", "true or false", "stop when standard input closes, for programs that start nodes"),
  TEST_DOOR(
      "false",
      "true or false",
      "enables /v1/test, which corrupts stored values and cuts links; for tests only");

  public final String defaultValue;
  public final String accepts;
  public final String description;

  Variable(String defaultValue, String accepts, String description) {
    this.defaultValue = defaultValue;
    this.accepts = accepts;
    this.description = description;
  }
}
