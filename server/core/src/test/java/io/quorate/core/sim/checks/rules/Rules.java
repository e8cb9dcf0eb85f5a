package io.quorate.core.sim.checks.rules;

import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimWorld;
import java.util.List;

/**
 * The checks of the rules on which the promises rest; see docs/internals/rules.md. They fail where
 * a rule is broken, whether or not a client could have noticed.
 */
public final class Rules {
  private Rules() {}

  public static List<Observer> all(SimWorld world) {
    var replies = new DeliveredReplies(world);
    return List.of(
        replies,
        new PromiseRules(world),
        new ElectionRules(world),
        new EpochRules(world),
        new AcknowledgementRules(world, replies),
        new ReadLeaseRules(world, replies),
        new CommitRules(world, replies),
        new SourceRules(world, replies),
        new SnapshotRules(world),
        new RetentionRules(world, replies),
        new PauseRules(world),
        new RollbackRules(world),
        new RevocationRules(world),
        new AnnouncementRules(world),
        new FollowerRules(world),
        new CutOffRules(world, replies),
        new JournalRules(world),
        new ClockRules(world),
        new DeadlineRules());
  }
}
