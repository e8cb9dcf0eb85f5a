package io.quorate.node.config;

import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.ReceiptReserve;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.log.LogSettings;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.logging.LogFormat;
import io.quorate.memory.MemoryPlan;
import io.quorate.replication.api.Role;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The configuration of a node.
 *
 * @param nodeId empty: host and port
 * @param hasGuessedId whether the image has derived {@code nodeId} from its container's name
 * @param zone empty: none
 * @param nodeUrl where other nodes reach this node; empty: derived from the node's id
 * @param advertiseUrl where clients reach this node; not used for replication; empty: the node's
 *     URL
 * @param spareFor nodes of the cluster for which this node is a spare; may be empty
 * @param fallbackSuffix makes a second name of the first label of each peer; empty: none
 * @param expectsPeers whether a variable says that this node is one of several
 * @param transfersLeadershipOnStop whether this node transfers leadership before it stops
 * @param settings for a leader of {@code followerUrls}; a promoted follower inherits those of the
 *     previous leader
 * @param readLeaseNanos the longest time that a follower's response lets its leader serve confirmed
 *     reads
 * @param automaticFailover whether the nodes elect a new leader automatically; empty: the cluster's
 *     setting
 * @param forwardsToLeader whether a follower forwards requests to the leader; otherwise, it
 *     redirects clients
 * @param dataDirectory empty: in memory only
 * @param hasDefaultDirectory whether DATA_DIR is unset, so that the working directory decides
 * @param credentials the certificates and tokens that this node presents and accepts
 * @param unsecuredStart what this node does with secured data if it has no AUTH_FILE
 * @param compareInterval the pause between background comparisons of the replicas; zero for none
 * @param stopTimeout how long each step of a graceful stop may take
 */
public record NodeConfig(
    Role role,
    BindAddress bindAddress,
    int port,
    Optional<String> nodeId,
    boolean hasGuessedId,
    String zone,
    Optional<HttpUrl> nodeUrl,
    Optional<HttpUrl> advertiseUrl,
    List<HttpUrl> clusterUrls,
    List<HttpUrl> followerUrls,
    List<HttpUrl> spareFor,
    String fallbackSuffix,
    boolean expectsPeers,
    boolean transfersLeadershipOnStop,
    int minWriteQuorum,
    Settings settings,
    MemoryPlan memory,
    LeaderLimits limits,
    int clientSlots,
    long readLeaseNanos,
    AvailabilitySettings availability,
    Optional<Boolean> automaticFailover,
    boolean forwardsToLeader,
    Optional<Path> dataDirectory,
    boolean hasDefaultDirectory,
    LogSettings log,
    int linkConnections,
    HttpOptions http,
    Credentials.Settings credentials,
    UnsecuredStart unsecuredStart,
    int eventLoops,
    String transport,
    Duration compareInterval,
    Duration stopTimeout,
    boolean exitOnStdinClose) {

  private static final String MAJORITY = "majority";
  private static final String ALL = "all";
  private static final String AUTO = "auto";
  private static final BigDecimal MAX_DELAY_MILLIS = BigDecimal.valueOf(60_000);
  private static final int MAX_AUTO_EVENT_LOOPS = 8;
  private static final int WINDOW_VERSIONS = 16_384;

  /** Catch-up sends copies of entries, so the windows of all followers have a limit together. */
  private static final long MAX_WINDOW_BYTES = 32L << 20;

  private static final long MAX_IDEMPOTENCY_MILLIS = TimeUnit.DAYS.toMillis(7);
  private static final int CHUNK_BYTES = 512 << 10;

  /** Two heartbeats may be lost before a follower is considered lost. */
  private static final int HEARTBEATS_PER_TIMEOUT = 4;

  /** Bounds how long it takes to detect a recovered follower, however long the link timeout is. */
  private static final long MAX_HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A new cluster waits this long for an existing one to make contact, so the backoff is short. */
  private static final long MAX_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long SHORT_READ_LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A longer LEASE_MS is never shortened, because its operator expects long pauses. */
  private static final long MAX_SHORTENED_READ_LEASE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long RAISE_MINIMUM_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Reads and checks all variables, even those that the logging has already read itself. */
  public static NodeConfig read(Environment environment) throws InvalidVariableException {
    List<HttpUrl> cluster = cluster(environment);
    Optional<HttpUrl> ownUrl = environment.nodeUrl(Variable.NODE_URL);
    boolean isFirst = !cluster.isEmpty() && ownUrl.filter(cluster.get(0)::equals).isPresent();
    Role role =
        isFirst || environment.flag(Variable.ROLE, "leader", "follower")
            ? Role.LEADER
            : Role.FOLLOWER;
    List<HttpUrl> followerUrls =
        role == Role.FOLLOWER
            ? List.of()
            : isFirst
                ? cluster.subList(1, cluster.size())
                : environment.nodeUrls(Variable.FOLLOWER_URLS, Membership.MAX_FOLLOWERS);
    List<HttpUrl> spareFor = spareFor(environment);
    boolean expectsPeers =
        !cluster.isEmpty()
            || !followerUrls.isEmpty()
            || !spareFor.isEmpty()
            || (role == Role.FOLLOWER && environment.get(Variable.ROLE).isPresent());
    checkLogging(environment);
    MemoryPlan memory = MemoryVariables.plan(environment);
    int port = (int) environment.number(Variable.PORT, 0, 0xffff);
    Optional<String> nodeId = nodeId(environment);
    List<HttpUrl> peers = Stream.of(cluster, followerUrls, spareFor).flatMap(List::stream).toList();
    return new NodeConfig(
        role,
        BindAddress.read(environment, peers),
        port,
        nodeId,
        environment.hasGuessedId(),
        zone(environment, Variable.ZONE),
        environment.nodeUrl(Variable.NODE_URL),
        environment.clientUrl(Variable.ADVERTISE_URL),
        cluster,
        followerUrls,
        spareFor,
        fallbackSuffix(environment),
        expectsPeers,
        isFirst || role == Role.FOLLOWER,
        minWriteQuorum(environment, role, followerUrls.size()),
        settings(environment, role, followerUrls.size()),
        memory,
        limits(environment, memory),
        clientSlots(environment),
        readLeaseNanos(environment),
        availability(environment),
        automaticFailover(environment),
        environment.flag(Variable.FOLLOWER_WRITES, "forward", "redirect"),
        DiskVariables.directory(environment, port),
        environment.get(Variable.DATA_DIR).isEmpty(),
        DiskVariables.log(environment, memory.logQueueBytes()),
        (int) environment.number(Variable.LINK_CONNECTIONS, 1, 256),
        HttpVariables.http(environment),
        AccessVariables.read(environment),
        AccessVariables.unsecuredStart(environment),
        eventLoops(environment),
        transport(environment),
        Duration.ofMillis(
            environment.number(Variable.COMPARE_INTERVAL_MS, 0, TimeUnit.DAYS.toMillis(7))),
        Duration.ofMillis(environment.number(Variable.STOP_TIMEOUT_MS, 0, 600_000)),
        environment.flag(Variable.EXIT_ON_STDIN_CLOSE));
  }

  /** Whether this node starts as anything other than a leader on its own. */
  public boolean isClustered() {
    return role == Role.FOLLOWER || expectsPeers;
  }

  private static void checkLogging(Environment environment) throws InvalidVariableException {
    String format = environment.text(Variable.LOG_FORMAT);
    if (LogFormat.parse(format).isEmpty()) {
      throw new InvalidVariableException(Variable.LOG_FORMAT, format);
    }
  }

  /** The initial members from CLUSTER_URLS; empty if that variable is not set. */
  private static List<HttpUrl> cluster(Environment environment) throws InvalidVariableException {
    List<HttpUrl> urls = environment.nodeUrls(Variable.CLUSTER_URLS, Membership.MAX_FOLLOWERS + 1);
    boolean isCompatible =
        environment.get(Variable.NODE_URL).isPresent()
            && environment.get(Variable.ROLE).isEmpty()
            && environment.get(Variable.FOLLOWER_URLS).isEmpty();
    if (urls.size() == 1 || (!urls.isEmpty() && !isCompatible)) {
      throw new InvalidVariableException(
          Variable.CLUSTER_URLS, environment.text(Variable.CLUSTER_URLS));
    }
    return urls;
  }

  private static List<HttpUrl> spareFor(Environment environment) throws InvalidVariableException {
    List<HttpUrl> urls = environment.nodeUrls(Variable.SPARE_FOR, Membership.MAX_FOLLOWERS + 1);
    if (!urls.isEmpty() && DiskVariables.isInMemory(environment)) {
      throw new InvalidVariableException(Variable.SPARE_FOR, environment.text(Variable.SPARE_FOR));
    }
    return urls;
  }

  private static String fallbackSuffix(Environment environment) throws InvalidVariableException {
    String suffix = environment.get(Variable.FALLBACK_SUFFIX).orElse("");
    if (!suffix.matches("(\\.?[\\w-]++){0,127}\\.?")) {
      throw new InvalidVariableException(Variable.FALLBACK_SUFFIX, suffix);
    }
    return suffix;
  }

  private static Optional<String> nodeId(Environment environment) throws InvalidVariableException {
    Optional<String> id = environment.get(Variable.NODE_ID);
    if (id.isPresent() && !isNodeId(environment, id.get())) {
      throw new InvalidVariableException(Variable.NODE_ID, id.get());
    }
    return id;
  }

  /**
   * An id is printable ASCII. Without NODE_URL the id also has to be host and port, as other nodes
   * then use it to reach this one.
   */
  private static boolean isNodeId(Environment environment, String id)
      throws InvalidVariableException {
    return id.matches("[!-~]{1,255}")
        && (environment.nodeUrl(Variable.NODE_URL).isPresent() || isHostAndPort(id));
  }

  private static boolean isHostAndPort(String id) {
    return HttpUrl.parse("http://" + id)
        .filter(url -> url.isNodeUrl() && url.port() > 0)
        .isPresent();
  }

  /**
   * By default, half of the processors: the log, the compiler and the garbage collector need some,
   * too.
   */
  private static int eventLoops(Environment environment) throws InvalidVariableException {
    int half = Runtime.getRuntime().availableProcessors() / 2;
    return environment.text(Variable.EVENT_LOOPS).equalsIgnoreCase("auto")
        ? Math.min(Math.max(half, 1), MAX_AUTO_EVENT_LOOPS)
        : (int) environment.number(Variable.EVENT_LOOPS, 1, 64);
  }

  private static String transport(Environment environment) throws InvalidVariableException {
    String text = environment.text(Variable.TRANSPORT).toLowerCase(Locale.ROOT);
    if (!List.of("auto", "epoll", "io_uring", "nio").contains(text)) {
      throw new InvalidVariableException(Variable.TRANSPORT, text);
    }
    return text;
  }

  private static Settings settings(Environment environment, Role role, int followers)
      throws InvalidVariableException {
    long minDelay =
        environment.millisAsNanos(Variable.MIN_DELAY_MS, BigDecimal.ZERO, MAX_DELAY_MILLIS);
    long maxDelay =
        environment.millisAsNanos(Variable.MAX_DELAY_MS, BigDecimal.ZERO, MAX_DELAY_MILLIS);
    if (maxDelay < minDelay) {
      Variable invalid =
          environment.get(Variable.MAX_DELAY_MS).isPresent()
              ? Variable.MAX_DELAY_MS
              : Variable.MIN_DELAY_MS;
      throw new InvalidVariableException(invalid, environment.text(invalid));
    }
    long timeoutMillis = environment.number(Variable.WRITE_TIMEOUT_MS, 1, 3_600_000);
    int maxZones = role == Role.LEADER ? followers + 1 : ZoneSettings.MAX_ZONES;
    ZoneSettings zones =
        new ZoneSettings(
            (int) environment.number(Variable.WRITE_ZONES, 1, maxZones),
            zone(environment, Variable.LEADER_ZONE));
    return new Settings(
            writeQuorum(environment, role, followers),
            minDelay,
            maxDelay,
            TimeUnit.MILLISECONDS.toNanos(timeoutMillis))
        .with(zones);
  }

  private static String zone(Environment environment, Variable variable)
      throws InvalidVariableException {
    String name = environment.get(variable).orElse("");
    if (!name.isEmpty() && !ZoneSettings.isName(name)) {
      throw new InvalidVariableException(variable, name);
    }
    return name;
  }

  /** A follower does not know how many followers there are, and accepts any number. */
  private static int writeQuorum(Environment environment, Role role, int followers)
      throws InvalidVariableException {
    String text =
        isAuto(environment, Variable.WRITE_QUORUM)
            ? MAJORITY
            : environment.text(Variable.WRITE_QUORUM);
    int max = role == Role.LEADER ? followers : Membership.MAX_FOLLOWERS;
    int quorum =
        switch (text) {
          case MAJORITY -> Membership.majority(followers);
          case ALL -> followers;
          default -> (int) environment.number(Variable.WRITE_QUORUM, 0, max);
        };
    int minimum = minWriteQuorum(environment, role, followers);
    if (quorum > 0 && quorum < minimum) {
      if (isAuto(environment, Variable.WRITE_QUORUM)) {
        return minimum;
      }
      throw new InvalidVariableException(Variable.WRITE_QUORUM, text);
    }
    return quorum;
  }

  /** A leader without followers accepts only 1, although that quorum is unreachable. */
  private static int minWriteQuorum(Environment environment, Role role, int followers)
      throws InvalidVariableException {
    int max = role == Role.LEADER ? Math.max(1, followers) : Membership.MAX_FOLLOWERS;
    return isAuto(environment, Variable.MIN_WRITE_QUORUM)
        ? 1
        : (int) environment.number(Variable.MIN_WRITE_QUORUM, 1, max);
  }

  private static boolean isAuto(Environment environment, Variable variable) {
    return environment.text(variable).equalsIgnoreCase(AUTO);
  }

  private static AvailabilitySettings availability(Environment environment)
      throws InvalidVariableException {
    long readLeaseNanos = readLeaseNanos(environment);
    return new AvailabilitySettings(
        isAuto(environment, Variable.MIN_WRITE_QUORUM),
        isAuto(environment, Variable.WRITE_QUORUM),
        RAISE_MINIMUM_AFTER_NANOS,
        readLeaseNanos > MAX_SHORTENED_READ_LEASE_NANOS
            ? readLeaseNanos
            : Math.min(readLeaseNanos, SHORT_READ_LEASE_NANOS));
  }

  /** With disks, a heartbeat also renews the short read lease when half of it is left. */
  private static long heartbeatNanos(Environment environment, long linkTimeoutNanos)
      throws InvalidVariableException {
    long nanos =
        Math.min(
            Math.min(linkTimeoutNanos, readLeaseNanos(environment)) / HEARTBEATS_PER_TIMEOUT,
            MAX_HEARTBEAT_NANOS);
    return DiskVariables.isInMemory(environment)
        ? nanos
        : Math.min(nanos, availability(environment).shortReadLeaseNanos() / 2);
  }

  private static long readLeaseNanos(Environment environment) throws InvalidVariableException {
    Variable given =
        environment.get(Variable.LEASE_MS).isPresent()
            ? Variable.LEASE_MS
            : Variable.LINK_TIMEOUT_MS;
    return TimeUnit.MILLISECONDS.toNanos(environment.number(given, 50, 600_000));
  }

  private static Optional<Boolean> automaticFailover(Environment environment)
      throws InvalidVariableException {
    Optional<String> given = environment.get(Variable.FAILOVER);
    if (given.isEmpty()) {
      return Optional.empty();
    }
    boolean automatic = given.get().equalsIgnoreCase("automatic");
    boolean durable = !DiskVariables.isInMemory(environment);
    if (automatic ? !durable : !given.get().equalsIgnoreCase("manual")) {
      throw new InvalidVariableException(Variable.FAILOVER, given.get());
    }
    return Optional.of(automatic);
  }

  private static LeaderLimits limits(Environment environment, MemoryPlan memory)
      throws InvalidVariableException {
    HeapBudget budget = HeapBudget.ofThisNode();
    long heapBytes = budget.usableBytes();
    int valueBytes = budget.valueBytes(DiskVariables.valueBytes(environment));
    long linkTimeout =
        TimeUnit.MILLISECONDS.toNanos(environment.number(Variable.LINK_TIMEOUT_MS, 50, 600_000));
    int waitingWrites = (int) environment.number(Variable.MAX_WAITING_WRITES, 1, 1 << 24);
    long storeBytes = environment.bytes(Variable.MAX_STORE_BYTES, budget.storeBytes(valueBytes));
    return new LeaderLimits(
        storeBytes,
        environment.bytes(Variable.BACKLOG_BYTES, Math.min(64L << 20, heapBytes / 8)),
        waitingWrites,
        Math.min(waitingWrites, HttpVariables.queuedWrites(environment)),
        environment.bytes(Variable.MAX_PENDING_BYTES, Math.min(256L << 20, heapBytes / 8)),
        (int) environment.number(Variable.MAX_UNCONFIRMED_WRITES, 1, 1 << 24),
        WINDOW_VERSIONS,
        Math.min(MAX_WINDOW_BYTES, memory.windowsBytes()),
        memory.windowsBytes(),
        CHUNK_BYTES,
        environment.get(Variable.MAX_TOMBSTONES).isEmpty()
            ? budget.tombstones()
            : (int) environment.number(Variable.MAX_TOMBSTONES, 0, 1_000_000_000),
        (int) environment.number(Variable.MAX_IDEMPOTENCY_KEYS, 0, 1 << 24),
        ReceiptReserve.bytesFor(storeBytes),
        environment.number(Variable.IDEMPOTENCY_MS, 1, MAX_IDEMPOTENCY_MILLIS),
        linkTimeout,
        heartbeatNanos(environment, linkTimeout),
        Math.min(linkTimeout, MAX_RETRY_NANOS));
  }

  private static int clientSlots(Environment environment) throws InvalidVariableException {
    return environment.get(Variable.MAX_CLIENT_SLOTS).isEmpty()
        ? HeapBudget.ofThisNode().clientSlots()
        : (int) environment.number(Variable.MAX_CLIENT_SLOTS, 0, 1 << 24);
  }
}
