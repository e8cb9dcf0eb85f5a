package io.quorate.core.state;

/**
 * A count of nodes towards a quorum.
 *
 * @param nodes the count
 * @param needed the quorum
 */
public record Tally(int nodes, int needed) {

  public boolean isEnough() {
    return nodes >= needed;
  }

  /** The tally that is further from its quorum. */
  public Tally worse(Tally other) {
    return other.nodes - other.needed < nodes - needed ? other : this;
  }
}
