package io.quorate.core.sim.world;

import io.quorate.core.data.ZoneSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The cluster and the load of one {@linkplain Scenario#OVERLOAD overloaded} seed. Sizes are real
 * ones, because the core and the links have thresholds in bytes. The machines are small instead.
 *
 * @param readers clients that read large values from the leader without a pause
 * @param load how many times the pace the bulk writers offer
 * @param connections how many requests of the bulk writers may wait for a response
 * @param retries whether a bulk writer sends a failed write again, with its idempotency key
 * @param downNanos for how long the last node is down while it restarts; 0 if it does not
 */
public record LoadPlan(
    int followers,
    boolean durable,
    Zones zones,
    int defaultQuorum,
    Capacity capacity,
    int readers,
    int load,
    int valueBytes,
    Quorum quorum,
    long timeoutNanos,
    int connections,
    boolean retries,
    long downNanos) {

  /** Where the nodes are. With zones, a default write needs two. */
  public enum Zones {
    NONE,
    THREE,
    LAST_NODE_ALONE
  }

  /** What a write waits for. */
  public record Quorum(int followers, int zones) {}

  /** As with default settings. */
  public static final long DEFAULT_TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS * 5 / 2;

  /** The size of the response to a write. */
  public static final int RESPONSE_BYTES = 120;

  /** A second and a minute, with default settings. */
  private static final long SHORT_TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS / 2;

  private static final long LONG_TIMEOUT_NANOS = 30 * Plan.LINK_TIMEOUT_NANOS;

  /** A part that is not the bottleneck is this many times as fast as the pace. */
  private static final int AMPLE = 64;

  static LoadPlan draw(SplittableRandom random) {
    int followers = random.nextBoolean() ? 2 : random.nextInt(3, 7);
    boolean durable = random.nextInt(8) > 0;
    boolean restarts = durable && random.nextInt(5) == 0;
    boolean diskBound = durable && !restarts && random.nextInt(4) == 0;
    Zones zones = drawZones(random, restarts);
    boolean needsAll = restarts ? zones == Zones.NONE : random.nextInt(8) == 0;
    int defaultQuorum = needsAll ? followers : (followers + 1) / 2;
    var usual = new Quorum(defaultQuorum, zones == Zones.NONE ? 1 : 2);

    long paceBytes = random.nextLong(256 << 10, 512 << 10);
    long diskStepBytes = diskBound ? paceBytes >> random.nextInt(4) : AMPLE * paceBytes;
    long largeBytes = Math.min(paceBytes >> random.nextInt(1, 4), diskStepBytes);
    int valueBytes = (int) (random.nextBoolean() ? largeBytes : paceBytes / 32);
    int load = restarts ? oneOf(random, 1, 2) : oneOf(random, 1, 2, 10);
    int readers = diskBound || random.nextInt(3) > 0 ? 0 : oneOf(random, 4, 16, 48);
    long responseBytes = load * paceBytes / valueBytes * RESPONSE_BYTES;
    long uplinkBytes = paceBytes * (followers + readers) + responseBytes;
    var capacity =
        new Capacity(
            paceBytes,
            diskBound ? AMPLE * uplinkBytes : uplinkBytes,
            /* latencyNanos= */ random.nextLong(5 * Plan.MICRO, 200 * Plan.MICRO),
            /* queueNanos= */ random.nextLong(Plan.LINK_TIMEOUT_NANOS / 20),
            /* pipelines= */ random.nextBoolean(),
            diskBound ? paceBytes : AMPLE * paceBytes,
            diskStepBytes);
    return new LoadPlan(
        followers,
        durable,
        zones,
        defaultQuorum,
        capacity,
        readers,
        load,
        valueBytes,
        restarts ? drawSmaller(random, usual) : drawQuorum(random, usual, followers),
        drawTimeoutNanos(random),
        /* connections= */ oneOf(random, 24, 64, 400),
        /* retries= */ random.nextInt(3) == 0,
        restarts ? random.nextLong(Plan.LINK_TIMEOUT_NANOS, 4 * Plan.LINK_TIMEOUT_NANOS) : 0);
  }

  /** Default writes must need a node that restarts. */
  private static Zones drawZones(SplittableRandom random, boolean restarts) {
    if (restarts) {
      return random.nextBoolean() ? Zones.NONE : Zones.LAST_NODE_ALONE;
    } else if (random.nextInt(4) > 0) {
      return Zones.NONE;
    }
    return random.nextBoolean() ? Zones.THREE : Zones.LAST_NODE_ALONE;
  }

  private static Quorum drawQuorum(SplittableRandom random, Quorum usual, int followers) {
    return switch (random.nextInt(6)) {
      case 0, 1 -> drawSmaller(random, usual);
      case 2 -> new Quorum(followers, usual.zones());
      default -> usual;
    };
  }

  private static Quorum drawSmaller(SplittableRandom random, Quorum usual) {
    boolean fewerZones = usual.zones() > 1 && random.nextBoolean();
    return new Quorum(fewerZones ? 1 : random.nextInt(usual.followers()), 1);
  }

  private static long drawTimeoutNanos(SplittableRandom random) {
    return switch (random.nextInt(5)) {
      case 0 -> SHORT_TIMEOUT_NANOS;
      case 1, 2 -> DEFAULT_TIMEOUT_NANOS;
      default -> LONG_TIMEOUT_NANOS;
    };
  }

  private static int oneOf(SplittableRandom random, int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** The quorum of a write that names none. */
  public Quorum usualQuorum() {
    return new Quorum(defaultQuorum, zones == Zones.NONE ? 1 : 2);
  }

  /** Any quorum but that of the bulk writers. */
  public Quorum drawOtherQuorum(SplittableRandom random) {
    int other = (quorum.followers() + random.nextInt(1, followers + 1)) % (followers + 1);
    return new Quorum(other, other == 0 ? 1 : usualQuorum().zones());
  }

  /** Whether the bulk writers wait for less than a default write does. */
  public boolean hasSmallerQuorum() {
    return quorum.followers() < defaultQuorum || quorum.zones() < usualQuorum().zones();
  }

  public boolean hasShortTimeout() {
    return timeoutNanos < DEFAULT_TIMEOUT_NANOS;
  }

  public boolean isDiskBound() {
    return capacity.diskBytes() == capacity.paceBytes();
  }

  ZonePlan zonePlan() {
    if (zones == Zones.NONE) {
      return new ZonePlan(Collections.nCopies(followers + 1, ""), 0, ZoneSettings.NONE, "");
    }
    List<String> labels = new ArrayList<>();
    for (int node = 0; node <= followers; node++) {
      labels.add("z" + (zones == Zones.THREE ? node % 3 : node / followers));
    }
    return new ZonePlan(labels, zones == Zones.THREE ? 3 : 2, new ZoneSettings(2, ""), "");
  }
}
