package io.quorate.core.view;

/**
 * The order in which mutations arrived at a follower since its process started. Duplicates are not
 * counted.
 *
 * @param outOfOrder mutations that arrived after one with a higher version
 * @param skipped those of them that were not stored, because their key already had a newer version
 */
public record ArrivalCounts(long received, long outOfOrder, long skipped) {

  public static final ArrivalCounts NONE = new ArrivalCounts(0, 0, 0);

  public ArrivalCounts plus(ArrivalCounts other) {
    return new ArrivalCounts(
        received + other.received, outOfOrder + other.outOfOrder, skipped + other.skipped);
  }
}
