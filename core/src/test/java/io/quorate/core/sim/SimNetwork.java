package io.quorate.core.sim;

import java.util.SplittableRandom;

/** An unreliable network that drops, duplicates, delays and reorders messages. */
final class SimNetwork {

  /** One direction between two nodes. */
  private static final class Channel {
    boolean cut;
    long sent;
    long newestDelivered;
  }

  private final Timeline timeline;
  private final SplittableRandom random;
  private final Plan plan;
  private final EventCounts events;
  private final Channel[][] channels;
  private boolean healed;

  SimNetwork(Timeline timeline, SplittableRandom random, Plan plan, EventCounts events) {
    this.timeline = timeline;
    this.random = random;
    this.plan = plan;
    this.events = events;
    this.channels = new Channel[plan.totalNodes()][plan.totalNodes()];
    for (Channel[] from : channels) {
      for (int to = 0; to < from.length; to++) {
        from[to] = new Channel();
      }
    }
  }

  /** From now on no message is lost, duplicated or very late. */
  void heal() {
    healed = true;
    for (Channel[] from : channels) {
      for (Channel channel : from) {
        channel.cut = false;
      }
    }
  }

  void cut(int from, int to, boolean isCut) {
    channels[from][to].cut = isCut && !healed;
  }

  /** Cuts both directions, even after {@link #heal}. */
  void partition(int one, int other) {
    channels[one][other].cut = true;
    channels[other][one].cut = true;
  }

  void send(int from, int to, Runnable delivery) {
    Channel channel = channels[from][to];
    if (channel.cut) {
      return;
    }
    if (!healed && random.nextDouble() < plan.dropRate()) {
      events.record(SimEvent.DROPPED);
      return;
    }
    scheduleDelivery(channel, delivery);
    if (!healed && random.nextDouble() < plan.duplicateRate()) {
      events.record(SimEvent.DUPLICATED);
      scheduleDelivery(channel, delivery);
    }
  }

  private void scheduleDelivery(Channel channel, Runnable delivery) {
    channel.sent++;
    long number = channel.sent;
    timeline.after(
        delayNanos(),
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
