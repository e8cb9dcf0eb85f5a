package io.quorate.core.membership;

import io.quorate.core.leader.Leader;
import io.quorate.core.message.Outbox;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import java.util.List;

/**
 * Replaces a leader whose own links are too narrow for its writes; see
 * docs/internals/leadership.md#narrow-links. Owned by {@code Node}.
 *
 * <p>The followers lag behind such a leader, but they also do in a network that is narrow
 * everywhere, where a failover would only do harm. So one follower first tests its links to the
 * others.
 */
public final class LinkHandover {
  /** A test takes up to one link timeout, and the next begins after at least this many. */
  private static final int PAUSE_TIMEOUTS = 2;

  /** Tests take bandwidth from the writes, so each one doubles the pause. */
  private static final int MAX_DOUBLINGS = 2;

  private static final int FORGET_TIMEOUTS = PAUSE_TIMEOUTS << MAX_DOUBLINGS;

  private final RoleManager roles;
  private final Outbox outbox;
  private final long linkTimeoutNanos;

  private long nextTestNanos = Long.MIN_VALUE;
  private int doublings;

  /** The number of the latest test. */
  private long test;

  /** How many links that test has found clearly wider than the leader's. */
  private int widerLinks;

  private boolean narrowLinks;

  public LinkHandover(RoleManager roles, Outbox outbox, long linkTimeoutNanos) {
    this.roles = roles;
    this.outbox = outbox;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /**
   * Whether this process has stepped down for its links, and has not led since. Keeping up as a
   * follower does not refute that: the writes may only have paused.
   */
  public boolean hasNarrowLinks() {
    return narrowLinks;
  }

  /** Begins a test if one is due. */
  public void tick(long nowNanos) {
    if (!(roles.current() instanceof LeaderRole leading)) {
      return;
    }
    narrowLinks = false;
    if (nowNanos < nextTestNanos) {
      return;
    }
    List<Integer> successors = successors(leading.leader(), nowNanos);
    if (successors.isEmpty()) {
      return;
    }
    boolean isRepeated = nowNanos < nextTestNanos + FORGET_TIMEOUTS * linkTimeoutNanos;
    doublings = isRepeated ? Math.min(doublings + 1, MAX_DOUBLINGS) : 0;
    nextTestNanos = nowNanos + ((PAUSE_TIMEOUTS * linkTimeoutNanos) << doublings);
    test++;
    widerLinks = 0;
    int sender = successors.get(Math.floorMod(test, successors.size()));
    for (int receiver : successors) {
      if (receiver != sender) {
        outbox.testLink(sender, receiver, test);
      }
    }
  }

  /** The test with this number has found one more link that is clearly wider than the leader's. */
  public void onWiderLink(long number, long nowNanos) {
    if (number != test || !(roles.current() instanceof LeaderRole leading)) {
      return;
    }
    widerLinks++;
    Leader leader = leading.leader();
    if (widerLinks >= followersNeeded(leader) && !successors(leader, nowNanos).isEmpty()) {
      narrowLinks = true;
      roles.withdraw("its links are too narrow, and those between the others are wider", nowNanos);
    }
  }

  /**
   * The followers that could go on without this leader; empty unless its links may be at fault.
   * While all writes have {@code w=0}, the lag fails none, and a failover would lose many.
   */
  private List<Integer> successors(Leader leader, long nowNanos) {
    int needed = Math.max(followersNeeded(leader), leader.minimum().defaultQuorum());
    if (leader.followers().streaming() >= needed
        || !leader.isServing()
        || !roles.isAutomaticFailover()
        || !leader.writes().hasLackedFollowersSince(nowNanos - PAUSE_TIMEOUTS * linkTimeoutNanos)
        || Long.bitCount(leader.followers().keepingUpMask(nowNanos)) >= needed) {
      return List.of();
    }
    List<Integer> lagging = leader.targets().laggingWithSoundDisks(nowNanos);
    int others = 1 + leader.followers().available(nowNanos) - lagging.size();
    boolean suffice =
        lagging.size() > followersNeeded(leader)
            && leader.followers().failuresTolerated(nowNanos) >= others;
    return suffice ? lagging : List.of();
  }

  private static int followersNeeded(Leader leader) {
    return Math.max(1, leader.minimum().enforced());
  }
}
