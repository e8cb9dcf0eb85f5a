package io.quorate.core.sim.clients;

import io.quorate.core.sim.checks.PipelineCheck;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** In some seeds, clients pipeline their writes on a few connections to each node. */
final class Pipelines {

  private static final int CONNECTIONS_PER_NODE = 2;

  /** A client replaces its connection before one request in so many. */
  private static final int RECONNECTS_EVERY = 30;

  /** A client's place at one process. Its connection ends with that process. */
  private record Slot(int node, int boot, int client) {}

  private final SplittableRandom random;
  private final boolean enabled;
  private final Map<Slot, Integer> open = new HashMap<>();
  private int opened;

  Pipelines(SimWorld world) {
    this.random = world.randomFor("pipelines");
    this.enabled = world.hasFeature(random, 6);
    world.addObserver(new PipelineCheck());
  }

  /** The connection of the next write to this node; 0 if the write has one to itself. */
  int draw(SimNode node) {
    if (!enabled || random.nextInt(4) == 0) {
      return 0;
    }
    var slot = new Slot(node.index, node.boot(), random.nextInt(CONNECTIONS_PER_NODE));
    if (random.nextInt(RECONNECTS_EVERY) == 0) {
      open.remove(slot);
    }
    return open.computeIfAbsent(slot, absent -> ++opened);
  }
}
