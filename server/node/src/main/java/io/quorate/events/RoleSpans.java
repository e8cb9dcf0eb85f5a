package io.quorate.events;

import java.util.ArrayList;
import java.util.List;

/** A node's recent roles. Owned by the core's loop. */
public final class RoleSpans {

  static final int CAPACITY = 256;

  /** Invariant: not empty, and each span ends where the next begins. The last has no end yet. */
  private final List<RoleSpan> spans = new ArrayList<>();

  public RoleSpans(long startMillis) {
    spans.add(
        new RoleSpan(startMillis, ObservedRole.LEADERLESS, 0, "", startMillis, startMillis, false));
  }

  public RoleSpan current() {
    return spans.get(spans.size() - 1);
  }

  /**
   * Ends the current span, and begins another.
   *
   * @param sinceMillis may be in the past, but replaces at most the current span
   */
  public void enter(ObservedRole role, long epoch, String leader, long sinceMillis) {
    RoleSpan ended = spans.remove(spans.size() - 1);
    if (role == ObservedRole.CANDIDATE
        && ended.role() == ObservedRole.LEADERLESS
        && !spans.isEmpty()
        && current().role() == role
        && current().epoch() == epoch) {
      return; // retries are one candidacy, or they would evict the start of a long outage
    }
    long fromMillis = Math.max(sinceMillis, ended.fromMillis());
    if (fromMillis > ended.fromMillis()) {
      spans.add(ended.until(fromMillis));
    }
    spans.add(new RoleSpan(fromMillis, role, epoch, leader, fromMillis, fromMillis, false));
    if (spans.size() > CAPACITY) {
      spans.remove(0);
    }
  }

  /**
   * The spans from this time on. If the node knew no working leader then, they go back until it
   * did, so that an outage has its true start.
   */
  public List<RoleSpan> since(long fromMillis, long nowMillis) {
    int first = spans.size() - 1;
    while (first > 0
        && (spans.get(first).fromMillis() > fromMillis || !hasLeader(spans.get(first)))) {
      first--;
    }
    List<RoleSpan> found = new ArrayList<>(spans.subList(first, spans.size() - 1));
    found.add(current().until(nowMillis));
    return found;
  }

  private static boolean hasLeader(RoleSpan span) {
    return span.role() == ObservedRole.LEADER || span.role() == ObservedRole.FOLLOWER;
  }
}
