package io.quorate.core.view;

/**
 * An immutable view of what a default write needs, and of the followers that keep up.
 *
 * @param connected the followers that are connected, even if they lag
 * @param followers those of them that would acknowledge a new write soon
 * @param zones in how many zones these and the leader are
 */
public record WriteReadiness(
    int connected, int followers, int neededFollowers, int zones, int neededZones) {

  public boolean lacksFollowers() {
    return followers < neededFollowers;
  }

  public boolean lacksZones() {
    return zones < neededZones;
  }

  /** Whether the followers can confirm a default write soon. */
  public boolean isReady() {
    return !lacksFollowers() && !lacksZones();
  }
}
