package io.quorate.core.sim.world;

import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import java.util.SplittableRandom;

/**
 * The parameters of one seed: the size of the cluster, its limits and the faults of its network.
 *
 * @param durable whether the nodes have disks
 * @param initialMinimum the minimum write quorum with which the cluster is created
 * @param keys few, so that writes often hit the same key
 * @param persistNanos longest time that a disk takes to persist a write
 * @param readLeaseNanos read lease for confirmed reads
 * @param stormNanos faults and writes last at least this long, and for at least stormEvents events
 * @param writeEveryNanos mean time between requests of clients
 * @param faultEveryNanos mean time between faults; in a swarm, between those of one kind
 * @param leaderRestarts whether a leader without a disk crashes too, and an operator acts as
 *     docs/operate/repair.md says
 * @param forcedPromotions whether the operator may promote by force
 * @param wipes whether nodes lose their data
 * @param spares additional nodes that may be added to the cluster or replace a member
 * @param defaultQuorum the configured default write quorum
 * @param changesMinimum whether the operator changes the minimum write quorum
 */
public record Plan(
    int followers,
    boolean durable,
    int initialMinimum,
    int keys,
    int startQuorum,
    LeaderLimits limits,
    long persistNanos,
    long readLeaseNanos,
    long maxInjectedDelayNanos,
    long stormEvents,
    long stormNanos,
    long writeEveryNanos,
    long faultEveryNanos,
    double dropRate,
    double duplicateRate,
    double slowRate,
    boolean leaderRestarts,
    boolean forcedPromotions,
    boolean wipes,
    int spares,
    int defaultQuorum,
    AvailabilitySettings availability,
    boolean changesMinimum) {

  static final long MICRO = 1_000;
  public static final long MILLI = 1_000_000;

  /** Timeout of one request, however it is delayed. */
  public static final long LINK_TIMEOUT_NANOS = 40 * MILLI;

  /** A client's timeout that outlasts every seed. */
  public static final long LONG_TIMEOUT_NANOS = 300_000 * MILLI;

  public static final long TICK_NANOS = 2 * MILLI;

  /** Maximum number of keys in one write. */
  public static final int MAX_BATCH_KEYS = 5;

  public static final long YEAR_MILLIS = 365L * 24 * 3_600 * 1_000;

  /** How long an expired value or receipt may outlive its expiry time. */
  public static final long CLEANUP_SLACK_MILLIS = 15;

  /** Maximum clock drift from real time; two clocks may differ by 4 %. */
  public static final double MAX_DRIFT = 0.0195;

  private static final long AMPLE_STORE_BYTES = 1 << 24;
  private static final int AMPLE_RECEIPTS = 1_000;

  static Plan draw(SplittableRandom random, SplittableRandom sizes) {
    boolean durable = random.nextInt(4) > 0;
    int several = durable ? random.nextInt(2, 7) : random.nextInt(3, 6);
    int followers = sizes.nextInt(8) == 0 ? sizes.nextInt(2) : several;
    boolean calmNetwork = random.nextInt(4) == 0;
    boolean longSnapshots = random.nextInt(4) == 0;
    boolean leaderRestarts = !durable && random.nextInt(5) < 2;
    boolean automatic = durable && random.nextBoolean();
    int minimum =
        durable && !automatic && random.nextBoolean()
            ? random.nextInt(1, Math.max(1, followers) + 1)
            : 1;
    long readLeaseNanos =
        random.nextInt(2) == 0 ? 40 * MILLI : random.nextLong(20 * MILLI, 250 * MILLI);
    return new Plan(
        followers,
        durable,
        minimum,
        longSnapshots ? random.nextInt(15, 40) : random.nextInt(3, 12),
        random.nextInt(0, followers + 1),
        drawLimits(random, longSnapshots),
        random.nextInt(3) == 0 ? 200 * MICRO : random.nextLong(20 * MILLI),
        readLeaseNanos,
        random.nextInt(4) == 0 ? 0 : random.nextLong((random.nextInt(4) == 0 ? 10 : 3) * MILLI),
        random.nextLong(2_000, 3_500),
        durable ? random.nextLong(300 * MILLI, 900 * MILLI) : leaderRestarts ? 200 * MILLI : 0,
        random.nextLong(100 * MICRO, 800 * MICRO),
        random.nextLong(8 * MILLI, 60 * MILLI),
        calmNetwork ? 0.001 : random.nextDouble(0.05),
        calmNetwork ? 0 : random.nextDouble(0.2),
        calmNetwork ? 0.01 : random.nextDouble(0.1),
        leaderRestarts,
        random.nextInt(6) == 0,
        durable && random.nextInt(2) == 0,
        durable && followers > 0 && random.nextInt(3) == 0 ? random.nextInt(1, 3) : 0,
        random.nextInt(Math.min(minimum, followers), followers + 1),
        new AvailabilitySettings(
            automatic,
            automatic,
            random.nextLong(5 * MILLI, 60 * MILLI),
            random.nextBoolean()
                ? readLeaseNanos
                : random.nextLong(20 * MILLI, readLeaseNanos + 1)),
        durable && random.nextInt(3) == 0);
  }

  /**
   * A cluster with disks, short timers and a mostly sound network, which recovers from each fault
   * soon enough to meet the next.
   */
  static Plan drawForSwarm(SplittableRandom random) {
    int followers = random.nextBoolean() ? 4 : random.nextInt(2, 4);
    boolean longSnapshots = random.nextInt(3) == 0;
    boolean automatic = random.nextInt(3) > 0;
    int minimum = automatic ? 1 : random.nextInt(1, followers / 2 + 1);
    boolean lossy = random.nextInt(3) == 0;
    long readLeaseNanos = random.nextLong(20 * MILLI, 90 * MILLI);
    return new Plan(
        followers,
        /* durable= */ true,
        minimum,
        /* keys= */ longSnapshots ? random.nextInt(10, 24) : random.nextInt(5, 9),
        /* startQuorum= */ followers,
        drawLimits(random, longSnapshots),
        /* persistNanos= */ random.nextLong(200 * MICRO, (random.nextInt(3) == 0 ? 12 : 3) * MILLI),
        readLeaseNanos,
        /* maxInjectedDelayNanos= */ random.nextLong((random.nextBoolean() ? 10 : 2) * MILLI),
        /* stormEvents= */ 2_000,
        /* stormNanos= */ 1_200 * MILLI,
        /* writeEveryNanos= */ random.nextLong(MILLI, 5 * MILLI),
        /* faultEveryNanos= */ random.nextLong(100 * MILLI, 400 * MILLI),
        /* dropRate= */ lossy ? random.nextDouble(0.03) : 0.001,
        /* duplicateRate= */ random.nextDouble(0.1),
        /* slowRate= */ lossy ? random.nextDouble(0.1) : 0.01,
        /* leaderRestarts= */ false,
        /* forcedPromotions= */ random.nextInt(6) == 0,
        /* wipes= */ random.nextInt(4) > 0,
        /* spares= */ random.nextInt(5) < 2 ? random.nextInt(1, 3) : 0,
        /* defaultQuorum= */ random.nextInt(minimum, followers + 1),
        new AvailabilitySettings(
            automatic,
            automatic,
            random.nextLong(5 * MILLI, 60 * MILLI),
            random.nextLong(20 * MILLI, readLeaseNanos + 1)),
        /* changesMinimum= */ random.nextInt(3) == 0);
  }

  /** A cluster without faults, whose timers and limits are in the proportions of the defaults. */
  static Plan drawForOverload(LoadPlan load, SplittableRandom random) {
    long paceBytes = load.capacity().paceBytes();
    boolean automatic = load.durable() && random.nextInt(3) > 0;
    LeaderLimits limits =
        new TestLimits()
            .backlogBytes(paceBytes * random.nextInt(4, 32))
            .waitingWrites(random.nextInt(4) == 0 ? load.connections() * 3 / 2 : 65_536)
            .pendingBytes(paceBytes * random.nextInt(6, 20))
            .overdueWrites(10_000)
            .window(16_384, paceBytes * random.nextInt(2, 16))
            .chunkBytes(512 << 10)
            .receipts(100_000, LONG_TIMEOUT_NANOS / MILLI)
            .linkTimeoutNanos(LINK_TIMEOUT_NANOS)
            .heartbeatNanos(2 * TICK_NANOS, LINK_TIMEOUT_NANOS / 4)
            .make();
    return new Plan(
        load.followers(),
        load.durable(),
        /* initialMinimum= */ 1,
        /* keys= */ 8,
        /* startQuorum= */ load.followers(),
        limits,
        /* persistNanos= */ 200 * MICRO,
        /* readLeaseNanos= */ LINK_TIMEOUT_NANOS,
        /* maxInjectedDelayNanos= */ 0,
        /* stormEvents= */ 0,
        /* stormNanos= */ 0,
        /* writeEveryNanos= */ 0,
        /* faultEveryNanos= */ 0,
        /* dropRate= */ 0,
        /* duplicateRate= */ 0,
        /* slowRate= */ 0,
        /* leaderRestarts= */ false,
        /* forcedPromotions= */ false,
        /* wipes= */ false,
        /* spares= */ 0,
        load.defaultQuorum(),
        new AvailabilitySettings(
            automatic,
            /* automaticDefault= */ false,
            /* raiseAfterNanos= */ 5 * LINK_TIMEOUT_NANOS,
            /* shortReadLeaseNanos= */ LINK_TIMEOUT_NANOS / 4),
        /* changesMinimum= */ false);
  }

  /**
   * With long snapshots, many chunks are sent while a small backlog turns over, and tombstones must
   * be dropped early.
   */
  private static LeaderLimits drawLimits(SplittableRandom random, boolean longSnapshots) {
    boolean smallStore = !longSnapshots && random.nextInt(6) == 0;
    boolean smallBacklog = longSnapshots || random.nextInt(3) > 0;
    long storeBytes = smallStore ? random.nextLong(600, 2_500) : AMPLE_STORE_BYTES;
    boolean smallReserve = smallStore && storeBytes % 4 == 0;
    return new TestLimits()
        .storeBytes(storeBytes)
        .receiptReserveBytes(smallReserve ? storeBytes / 2 : AMPLE_STORE_BYTES)
        .backlogBytes(smallBacklog ? random.nextLong(800, 4_000) : 64 * 1024)
        .waitingWrites(random.nextInt(6, 60))
        .pendingBytes(random.nextLong(18_000, 120_000))
        .overdueWrites(random.nextInt(2, 20))
        .window(random.nextInt(3, 40), random.nextLong(800, 8_000))
        .chunkBytes(longSnapshots ? 100 : random.nextInt(100, 500))
        .tombstones(longSnapshots || random.nextBoolean() ? random.nextInt(0, 3) : 1_000)
        .receipts(
            random.nextInt(4) == 0 ? random.nextInt(2, 8) : AMPLE_RECEIPTS,
            random.nextLong(20, random.nextBoolean() ? 100 : 400))
        .linkTimeoutNanos(LINK_TIMEOUT_NANOS)
        .heartbeatNanos(10 * MILLI, 40 * MILLI)
        .make();
  }

  /** Whether nodes elect their leaders. Without disks, they wait for the operator. */
  public boolean automatic() {
    return durable;
  }

  /** From when an fsync is slow: as by default, but more than twice that of a healthy disk. */
  long slowDiskNanos() {
    return Math.max(LINK_TIMEOUT_NANOS / 4, persistNanos * 9 / 4);
  }

  public boolean hasSmallStore() {
    return limits.storeBytes() < AMPLE_STORE_BYTES;
  }

  public boolean hasFewReceipts() {
    return limits.receipts() < AMPLE_RECEIPTS;
  }

  /** The initial cluster size. */
  public int nodes() {
    return followers + 1;
  }

  /** The number of nodes, including spares. */
  public int totalNodes() {
    return nodes() + spares;
  }

  /** The election quorum, as docs/reference/guarantees.md defines it. */
  public int votesNeeded(int voters, QuorumPolicy policy) {
    return Math.max(voters - policy.minimumOr(initialMinimum), voters / 2 + 1);
  }

  /** The fewest votes that any election can need, while the minimum may change. */
  public int fewestVotes(int voters, QuorumPolicy policy) {
    return policy.isSet() ? voters / 2 + 1 : votesNeeded(voters, policy);
  }
}
