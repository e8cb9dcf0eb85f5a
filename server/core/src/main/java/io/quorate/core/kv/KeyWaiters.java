package io.quorate.core.kv;

import java.util.List;

/**
 * The writes that wait for a condition on one key, including those between two polls.
 *
 * @param first the earliest of them, in the order of their turns
 */
public record KeyWaiters(int count, List<Place> first) {
  public static final KeyWaiters NONE = new KeyWaiters(0, List.of());

  /**
   * One waiting write.
   *
   * @param sinceMillis the cluster time of its ticket, which outlasts polls and leaders
   */
  public record Place(Waiter waiter, long sinceMillis) {}
}
