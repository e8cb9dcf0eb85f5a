package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Membership;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.EntityTags;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * The last phase of some swarms: links stop carrying writes, and one client goes on sending without
 * waiting for them. The leader must admit only a bounded amount of that client's writes, whichever
 * quorum, zones and timeout it has chosen, and must still admit a renewal and a release.
 */
public final class Flood {

  private static final long SHORT_TIMEOUT_NANOS = Plan.MILLI;

  /** By then, a leader must have noticed that a follower lags. */
  private static final long NOTICE_NANOS = 3 * Plan.LINK_TIMEOUT_NANOS;

  /** A follower's window holds about this many of the large values. */
  private static final int VALUES_PER_WINDOW = 8;

  /** So many writes may be admitted before the earlier ones count as overdue, at the next tick. */
  private static final int WRITES_IN_TIME = 5;

  private static final long LOCK_TTL_MILLIS = Plan.YEAR_MILLIS / 12;

  // The keys.
  private static final int LOCK = 0;
  private static final int FLOODED = 1;

  private final SimWorld world;
  private final Clients clients;
  private final SplittableRandom random;
  private final SimNode leader;
  private final List<SimNode> followers;
  private final int defaultQuorum;
  private final int minimum;
  private int values;

  public Flood(SimWorld world, Clients clients, SimNode leader, List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.random = world.randomFor("flood");
    this.leader = leader;
    this.followers = voters.stream().filter(node -> node != leader).toList();
    this.defaultQuorum = leader.leader().minimum().defaultQuorum();
    Membership members = Objects.requireNonNull(leader.node().state().membership());
    this.minimum = members.policy().minimumOr(world.plan.initialMinimum());
  }

  public void run() {
    int needed = Math.max(defaultQuorum, minimum);
    List<SimNode> remote =
        followers.stream().filter(node -> !node.zone().equals(leader.zone())).toList();
    if (!leader.zone().isEmpty()
        && ZonePlan.spannedBy(withLeader(remote)) > 1
        && followers.size() - remote.size() >= needed) {
      floodBeyondDefault(remote, needed, 2);
    } else if (followers.size() > needed && random.nextInt(4) == 0) {
      floodBeyondDefault(followers.subList(0, 1), followers.size(), 1);
    } else if (defaultQuorum > 0) {
      floodAllLinks();
    }
  }

  private List<SimNode> withLeader(List<SimNode> nodes) {
    List<SimNode> all = new ArrayList<>(nodes);
    all.add(leader);
    return all;
  }

  /** Renewals would queue behind these on every link. */
  private void floodAllLinks() {
    ClientRequest lock = sendDefault(put(LOCK, 0, LOCK_TTL_MILLIS));
    world.timeline.runFor(Plan.LINK_TIMEOUT_NANOS);
    stall(followers, 3 * Plan.TICK_NANOS);
    int quorum = random.nextBoolean() ? defaultQuorum : random.nextInt(defaultQuorum);
    boolean timesOut = quorum == defaultQuorum && random.nextBoolean();
    long timeoutNanos = timesOut ? SHORT_TIMEOUT_NANOS : Plan.LONG_TIMEOUT_NANOS;
    int valueBytes = (int) world.plan.limits().windowBytes() / VALUES_PER_WINDOW;
    List<ClientRequest> sent = new ArrayList<>();
    for (int i = 0; i < 3 * VALUES_PER_WINDOW; i++) {
      sent.add(clients.send(leader, put(FLOODED, valueBytes, 0), quorum, 1, timeoutNanos));
      world.timeline.runFor(Plan.MILLI / 2);
    }
    if (admitted(sent) > VALUES_PER_WINDOW + 2) {
      throw new InvariantViolation(
          Invariant.FLOOD_IS_BOUNDED,
          leader + " has put " + admitted(sent) + " writes like " + sent.get(0) + " on full links");
    }
    // These limits are the operator's, and have no reserve.
    LeaderLimits limits = world.plan.limits();
    boolean hasPlace =
        admitted(sent) + 2 < Math.min(limits.waitingWrites(), limits.overdueWrites());
    if (hasPlace && lock.outcome == Waiter.Outcome.CONFIRMED) {
      requireAdmitted(changeOfLock(LOCK_TTL_MILLIS), timeoutNanos);
      requireAdmitted(changeOfLock(0), timeoutNanos);
    }
    world.events.record(SimEvent.FLOOD_HELD_BACK);
  }

  /** A renewal, or without a time to live a release. A revocation is such a delete, too. */
  private Change changeOfLock(long ttlMillis) {
    var present = new Condition(EntityTags.ANY, null);
    return new Change(world.oracle.keys.get(LOCK), null, present, ttlMillis);
  }

  private void requireAdmitted(Change change, long timeoutNanos) {
    ClientRequest request = clients.send(leader, change, defaultQuorum, 1, timeoutNanos);
    if (request.appended == null) {
      throw new InvariantViolation(
          Invariant.FLOOD_IS_BOUNDED, "a flood keeps out " + request + ": " + request.refusal);
    }
  }

  /** These writes become stuck, and the leader keeps each until its followers have it. */
  private void floodBeyondDefault(List<SimNode> lagging, int quorum, int zones) {
    stall(lagging, NOTICE_NANOS);
    int limit = world.plan.limits().overdueWrites() + WRITES_IN_TIME;
    List<ClientRequest> sent = new ArrayList<>();
    for (int i = 0; i < 2 * limit; i++) {
      sent.add(clients.send(leader, put(FLOODED, 0, 0), quorum, zones, SHORT_TIMEOUT_NANOS));
      world.timeline.runFor(SHORT_TIMEOUT_NANOS);
    }
    if (admitted(sent) > limit) {
      throw new InvariantViolation(
          Invariant.FLOOD_IS_BOUNDED,
          leader + " keeps " + admitted(sent) + " writes that need " + lagging);
    }
    world.events.record(SimEvent.FLOOD_OF_STUCK_REFUSED);
  }

  /** Stops the writes to these nodes, and lets them lack one for this long. */
  private void stall(List<SimNode> nodes, long nanos) {
    nodes.forEach(node -> world.network.narrowLinkTo(node.index).lagBy(Plan.LONG_TIMEOUT_NANOS));
    sendDefault(put(FLOODED, 0, 0));
    world.timeline.runFor(nanos);
  }

  private ClientRequest sendDefault(Change change) {
    return clients.send(leader, change, defaultQuorum);
  }

  private static long admitted(List<ClientRequest> requests) {
    return requests.stream().filter(request -> request.appended != null).count();
  }

  private Change put(int key, int padding, long ttlMillis) {
    byte[] value = ("flood " + ++values + " ".repeat(padding)).getBytes(StandardCharsets.UTF_8);
    return new Change(world.oracle.keys.get(key), value, Condition.NONE, ttlMillis);
  }
}
