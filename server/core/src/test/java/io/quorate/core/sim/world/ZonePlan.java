package io.quorate.core.sim.world;

import io.quorate.core.data.ZoneSettings;
import io.quorate.core.sim.clients.ClientRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The zones of one seed. Most seeds have none.
 *
 * @param labels the zone of each node; empty for an unlabelled one
 * @param count how many zones the labels are drawn from; 0 without zones
 * @param destroyed the zone that is destroyed at the end of the storm; empty for none
 */
public record ZonePlan(List<String> labels, int count, ZoneSettings settings, String destroyed) {

  static ZonePlan draw(Plan plan, SplittableRandom random) {
    // Each of these could lose the one copy outside the zone.
    boolean losesCopies =
        !plan.durable() || plan.wipes() || plan.forcedPromotions() || plan.spares() > 0;
    boolean destroys = !losesCopies && random.nextInt(3) == 0;
    if (plan.followers() == 0 || (!destroys && random.nextInt(10) > 0)) {
      return none(plan);
    }
    return drawLabelled(plan, random, destroys);
  }

  /** A swarm destroys no zone. */
  static ZonePlan drawForSwarm(Plan plan, SplittableRandom random) {
    return random.nextInt(3) == 0 ? drawLabelled(plan, random, /* destroys= */ false) : none(plan);
  }

  private static ZonePlan none(Plan plan) {
    return new ZonePlan(Collections.nCopies(plan.totalNodes(), ""), 0, ZoneSettings.NONE, "");
  }

  private static ZonePlan drawLabelled(Plan plan, SplittableRandom random, boolean destroys) {
    int count = random.nextInt(2, 4);
    List<String> labels = new ArrayList<>(List.of("z0", "z1"));
    while (labels.size() < plan.totalNodes()) {
      labels.add(
          random.nextInt(8) == 0 ? "" : "z" + (random.nextBoolean() ? 0 : random.nextInt(count)));
    }
    ZoneSettings settings =
        new ZoneSettings(1, plan.durable() && random.nextInt(3) == 0 ? "z1" : "");
    return new ZonePlan(
        labels, count, settings, !destroys ? "" : random.nextInt(4) == 0 ? "z1" : "z0");
  }

  /** In how many zones these nodes are; at least 1. */
  public static int spannedBy(List<SimNode> nodes) {
    long zones =
        nodes.stream().map(SimNode::zone).filter(zone -> !zone.isEmpty()).distinct().count();
    return (int) Math.max(1, zones);
  }

  /**
   * How many zones a write requests. All plain deletes request the same number, because the oracle
   * tells equal ones apart only by their order.
   */
  public int drawRequired(ClientRequest request, SplittableRandom random) {
    if (count == 0 || request.required == 0) {
      return 1;
    }
    if (request.changes.stream().allMatch(change -> change.value() == null)) {
      return 2;
    }
    return random.nextInt(3) == 0 ? 1 : random.nextInt(2, count + 1);
  }
}
