package io.quorate.core.sim.world;

import java.util.Arrays;
import java.util.SplittableRandom;

/** An unreliable network that drops, duplicates, delays and reorders messages, and may lag. */
public final class SimNetwork {

  /** One direction between two nodes. */
  private static final class Channel {
    boolean cut;
    long sent;
    long newestDelivered;
    long repliedNanos;
    long highestReported;
  }

  private final Timeline timeline;
  private final SplittableRandom random;
  private final Plan plan;
  private final EventCounts events;
  private final Channel[][] channels;

  /** Per node: the link over which it receives writes. */
  private final NarrowLink[] narrowLinks;

  /** The node that also sends over its {@link #narrowLinks narrow link}; -1 for none. */
  private int narrowSender = -1;

  /** Per node: how many of its messages were lost, late or for an ended process, or have failed. */
  private final long[] disturbances;

  private boolean healed;

  SimNetwork(Timeline timeline, SplittableRandom random, Plan plan, EventCounts events) {
    this.timeline = timeline;
    this.random = random;
    this.plan = plan;
    this.events = events;
    this.narrowLinks = new NarrowLink[plan.totalNodes()];
    Arrays.setAll(narrowLinks, node -> new NarrowLink(timeline));
    this.disturbances = new long[plan.totalNodes()];
    this.channels = new Channel[plan.totalNodes()][plan.totalNodes()];
    for (Channel[] from : channels) {
      for (int to = 0; to < from.length; to++) {
        from[to] = new Channel();
      }
    }
  }

  /** From now on no message is lost, duplicated or very late, and no node lags. */
  public void heal() {
    healed = true;
    for (NarrowLink link : narrowLinks) {
      link.clear();
    }
    for (Channel[] from : channels) {
      for (Channel channel : from) {
        channel.cut = false;
      }
    }
  }

  public void cut(int from, int to, boolean isCut) {
    channels[from][to].cut = isCut && !healed;
  }

  /** Cuts both directions, even after {@link #heal}. */
  public void partition(int one, int other) {
    channels[one][other].cut = true;
    channels[other][one].cut = true;
  }

  public NarrowLink narrowLinkTo(int node) {
    return narrowLinks[node];
  }

  /** From now on, the node's link also delays the writes that it sends. */
  public void narrowBothWays(int node) {
    narrowSender = node;
  }

  NarrowLink narrowLinkBetween(int from, int to) {
    return narrowLinks[from == narrowSender ? from : to];
  }

  boolean sendsOverNarrowLink(int node) {
    return node == narrowSender;
  }

  public long disturbances(int node) {
    return disturbances[node];
  }

  void recordDisturbance(int one, int other) {
    disturbances[one]++;
    disturbances[other]++;
  }

  /** The leader has received a reply, which reports this as the follower's highest version. */
  void recordReply(int follower, int leader, long version) {
    Channel channel = channels[follower][leader];
    channel.repliedNanos = timeline.nowNanos();
    channel.highestReported = Math.max(channel.highestReported, version);
  }

  /** How long ago the leader last received a reply from the follower. */
  public long silenceNanos(int follower, int leader) {
    return timeline.nowNanos() - channels[follower][leader].repliedNanos;
  }

  /** No acknowledgement of a later version has reached the leader from the follower. */
  public long highestReported(int follower, int leader) {
    return channels[follower][leader].highestReported;
  }

  void send(int from, int to, Runnable delivery) {
    Channel channel = channels[from][to];
    if (channel.cut) {
      recordDisturbance(from, to);
      return;
    }
    if (!healed && random.nextDouble() < plan.dropRate()) {
      events.record(SimEvent.DROPPED);
      recordDisturbance(from, to);
      return;
    }
    scheduleDelivery(from, to, delivery);
    if (!healed && random.nextDouble() < plan.duplicateRate()) {
      events.record(SimEvent.DUPLICATED);
      scheduleDelivery(from, to, delivery);
    }
  }

  private void scheduleDelivery(int from, int to, Runnable delivery) {
    Channel channel = channels[from][to];
    long delayNanos = delayNanos();
    if (delayNanos > Plan.LINK_TIMEOUT_NANOS / 4) {
      recordDisturbance(from, to);
    }
    channel.sent++;
    long number = channel.sent;
    timeline.after(
        delayNanos,
        () -> {
          if (number < channel.newestDelivered) {
            events.record(SimEvent.REORDERED);
          }
          channel.newestDelivered = Math.max(number, channel.newestDelivered);
          delivery.run();
        });
  }

  /** Draws the delay that a leader injects before it sends a write to one follower. */
  long drawInjectedDelayNanos() {
    return plan.maxInjectedDelayNanos() == 0
        ? 0
        : random.nextLong(plan.maxInjectedDelayNanos() + 1);
  }

  private long delayNanos() {
    if (!healed && random.nextDouble() < plan.slowRate()) {
      return random.nextLong(random.nextInt(3) == 0 ? 150 * Plan.MILLI : 10 * Plan.MILLI);
    }
    return random.nextLong(50 * Plan.MICRO, 500 * Plan.MICRO);
  }
}
