package io.quorate.core.sim.world;

import io.quorate.core.data.Membership;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.checks.Oracle;
import io.quorate.core.sim.checks.rules.Rules;
import io.quorate.core.sim.clients.GraceClients;
import io.quorate.core.sim.clients.LeaseClients;
import io.quorate.core.sim.clients.ListClients;
import io.quorate.core.sim.clients.SequenceClients;
import io.quorate.core.sim.clients.TransactionClients;
import io.quorate.mutant.SeedVariants;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Everything that the parts of one simulation share. */
public final class SimWorld {

  private final long seed;
  public final Scenario scenario;
  public final Plan plan;
  public final ZonePlan zones;

  /** Null unless the scenario is {@link Scenario#OVERLOAD}, the only one that limits bandwidth. */
  public final @Nullable LoadPlan load;

  public final Timeline timeline = new Timeline();
  public final EventCounts events;
  public final SimNetwork network;
  public final Oracle oracle;
  public final SequenceClients sequenceClients;
  public final TransactionClients transactionClients;
  public final LeaseClients leaseClients;
  public final GraceClients graceClients;
  public final ListClients listClients;
  public final List<SimNode> nodes = new ArrayList<>();
  private final List<Observer> observers = new ArrayList<>();
  private final boolean traced;
  private long requests;

  /** Whether nodes run their timers only when they need to, as the server does. */
  final boolean skipsIdleTicks;

  /** What a starting process is told about the read leases of its predecessor. */
  public final long priorReadLeaseNanos;

  public SimWorld(long seed, Scenario scenario, EventCounts tally, boolean traced) {
    this.seed = SeedVariants.original(seed);
    this.scenario = scenario;
    this.load = scenario == Scenario.OVERLOAD ? LoadPlan.draw(randomFor("load plan")) : null;
    if (load != null) {
      this.plan = Plan.drawForOverload(load, randomFor("plan"));
      this.zones = load.zonePlan();
      this.priorReadLeaseNanos = plan.durable() ? plan.readLeaseNanos() : 0;
    } else if (scenario.isSwarm()) {
      this.plan = Plan.drawForSwarm(randomFor("plan"));
      this.zones = ZonePlan.drawForSwarm(plan, randomFor("zones"));
      this.priorReadLeaseNanos =
          plan.readLeaseNanos() * (randomFor("prior lease").nextInt(6) == 0 ? 2 : 1);
    } else {
      this.plan = Plan.draw(randomFor("plan"), randomFor("size"));
      this.zones = ZonePlan.draw(plan, randomFor("zones"));
      this.priorReadLeaseNanos = plan.durable() ? plan.readLeaseNanos() : 0;
    }
    this.events = tally;
    this.traced = traced;
    this.skipsIdleTicks = hasFeature(randomFor("idle ticks"), 6);
    this.network = new SimNetwork(timeline, randomFor(seed, "network"), plan, tally);
    this.sequenceClients = new SequenceClients(this);
    this.oracle = new Oracle(this);
    this.transactionClients = new TransactionClients(this);
    this.leaseClients = new LeaseClients(this);
    this.graceClients = new GraceClients(this);
    this.listClients = new ListClients(this);
    if (scenario.checksRules()) {
      observers.addAll(Rules.all(this));
    }
    trace(scenario::toString);
    trace(plan::toString);
    trace(zones::toString);
    if (load != null) {
      trace(load::toString);
    }
    for (int index = 0; index < plan.totalNodes(); index++) {
      nodes.add(new SimNode(this, index));
    }
    nodes.forEach(SimNode::start);
  }

  /**
   * A separate random stream for each kind of decision, so that adding a kind does not change what
   * the others draw from the same seed.
   */
  public SplittableRandom randomFor(String kind) {
    return randomFor(seed, kind);
  }

  private SplittableRandom randomFor(long variant, String kind) {
    String stream = scenario.isSwarm() ? "swarm: " + kind : kind;
    return new SplittableRandom(variant ^ ((long) stream.hashCode() << 32));
  }

  /** Draws whether the run has a feature that one seed in so many has. Swarms have each often. */
  public boolean hasFeature(SplittableRandom random, int oneIn) {
    return random.nextInt(scenario.isSwarm() ? (oneIn + 1) / 2 : oneIn) == 0;
  }

  public void addObserver(Observer observer) {
    observers.add(observer);
  }

  /** Passes an event to each observer. */
  public void tell(Consumer<Observer> event) {
    for (int i = 0; i < observers.size(); i++) {
      event.accept(observers.get(i));
    }
  }

  public SimNode nodeAt(String url) {
    return nodes.get(SimNode.indexOf(url));
  }

  /** A node that serves, the one with the latest epoch if there are several; null if none does. */
  public @Nullable SimNode leader() {
    SimNode found = null;
    for (SimNode node : nodes) {
      if (node.isServing()
          && (found == null
              || node.leader().leadership().epoch() > found.leader().leadership().epoch())) {
        found = node;
      }
    }
    return found;
  }

  /** The newest membership that any node has persisted. */
  public Membership members() {
    Membership latest = SimNode.initialMembers(plan, 0);
    for (SimNode node : nodes) {
      NodeMonitor monitor = node.monitorOrNull();
      Membership persisted = monitor == null ? null : monitor.durableState().membership();
      if (persisted != null && persisted.config().epoch() > latest.config().epoch()) {
        latest = persisted;
      }
    }
    return latest;
  }

  /** Numbers the write requests of all clients in the order of their creation. */
  public long nextRequestNumber() {
    return ++requests;
  }

  public SimNode anyNode(SplittableRandom random) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  public void trace(Supplier<String> line) {
    if (traced) {
      System.out.println(timeline.nowNanos() / 1_000 + " us  " + line.get());
    }
  }
}
