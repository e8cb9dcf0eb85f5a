package io.quorate.core.sim.clients;

import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.ClientSlots;
import java.util.IdentityHashMap;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Draws the IDs of sequenced writes, from long-lived clients and from commands that write once. A
 * client that reuses a slot gives up its previous write, whose copies may still arrive.
 */
public final class SequenceClients {

  private static final int CLIENTS = 2;
  private static final int SLOTS = 3;

  private final SplittableRandom random;
  private final boolean active;

  private final IdentityHashMap<NodeState, Integer> limits = new IdentityHashMap<>();

  /** No node has a smaller limit of slots. */
  public final int minLimit;

  public SequenceClients(SimWorld world) {
    this.random = world.randomFor("sequences");
    this.active = world.hasFeature(random, 3);
    this.minLimit = random.nextInt(3) == 0 ? 1_000 : random.nextInt(1, 12);
  }

  /** Gives each process its own limit, so that nodes drop different slots. */
  public NodeState configure(NodeState state) {
    limits.put(state, minLimit * random.nextInt(1, 5));
    state.store().clientSlots().setLimit(limitOf(state));
    return state;
  }

  /** The limit of slots that this state was given; the default unless a process has it. */
  public int limitOf(NodeState state) {
    return limits.getOrDefault(state, ClientSlots.DEFAULT_LIMIT);
  }

  /** Returns null if the request with this number is not sequenced. */
  WriteRequest.@Nullable Idempotency draw(long number, long clusterMillis) {
    if (!active || random.nextBoolean()) {
      return null;
    }
    ClientSlot slot =
        random.nextInt(4) == 0
            ? new ClientSlot(1, number, 0)
            : new ClientSlot(2, random.nextInt(CLIENTS), random.nextInt(SLOTS));
    return new WriteRequest.Idempotency(
        new Sequence(slot, number),
        new Receipt.Fingerprint(number, 0),
        clusterMillis + drawSkewMillis(),
        null);
  }

  private long drawSkewMillis() {
    return switch (random.nextInt(20)) {
      case 0 -> Plan.YEAR_MILLIS;
      case 1 -> -Plan.YEAR_MILLIS;
      case 2, 3, 4, 5, 6 -> random.nextLong(-20, 20);
      default -> 0;
    };
  }
}
