package io.quorate.core.data;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leadership whose epoch a node has entered, and the lineage of the node's state.
 *
 * @param leadership {@link Leadership#NONE} if the node has entered no epoch; {@link
 *     Leadership#isAbandoned abandoned} if it has lost that epoch's state
 * @param startVersion the version at which the node entered: through it, the node's state equalled
 *     the leader's
 * @param ledBySelf whether the node is the epoch's leader, or was until it lost its state
 * @param unclean whether confirmed writes may have been lost, in this epoch or an ancestor, through
 *     a forced promotion or an election without disks
 * @param ancestors the earlier leaderships, newest first, at most {@link #MAX_ANCESTORS}
 */
public record EpochState(
    Leadership leadership,
    long startVersion,
    boolean ledBySelf,
    boolean unclean,
    List<Ancestor> ancestors) {

  /** How many earlier leaderships are remembered. A node from an older one gets a full snapshot. */
  public static final int MAX_ANCESTORS = 32;

  /** The state of a node that has entered no epoch. */
  public static final EpochState NONE = new EpochState(Leadership.NONE, 0, false, false, List.of());

  public EpochState {
    ancestors = List.copyOf(ancestors);
  }

  /** The state of a node that entered this epoch and then lost its data. Matches no leadership. */
  public EpochState abandoned() {
    return new EpochState(new Leadership(leadership.epoch(), 0), 0, ledBySelf, unclean, List.of());
  }

  /** Whether the node has entered this leadership, even if it has lost that state since. */
  public boolean isOf(Leadership other) {
    return leadership.equals(other) || (isAbandoned() && leadership.epoch() == other.epoch());
  }

  /** Whether the node has lost the state of the leadership that it entered. */
  public boolean isAbandoned() {
    return leadership.isAbandoned();
  }

  /**
   * Through which version this state has the leadership's writes: without a limit for its own, and
   * empty for one that is no known ancestor.
   */
  public OptionalLong inheritedThrough(Leadership other) {
    return lineage().stream()
        .filter(ancestor -> ancestor.mayBe(other))
        .mapToLong(Ancestor::through)
        .findFirst();
  }

  /**
   * The last revision that this state's lineage shares with the other's. Its version has no limit
   * if both are of one leadership.
   *
   * @return null if the other state does not remember its ancestors that far back
   */
  public @Nullable Revision forkFrom(EpochState other) {
    for (Ancestor ancestor : other.lineage()) {
      OptionalLong shared = inheritedThrough(ancestor.leadership());
      long epoch = ancestor.leadership().epoch();
      if (shared.isPresent()) {
        return new Revision(epoch, Math.min(shared.getAsLong(), ancestor.through()));
      }
      if (epoch < forgottenBelowEpoch()) {
        // This state cannot tell any more, and assumes that the ancestor is its own, too.
        return new Revision(epoch, ancestor.through());
      }
    }
    return other.forgottenBelowEpoch() == 0 ? Revision.NONE : null;
  }

  /** Whether this leadership, or an ancestor, began with a forced promotion after that epoch. */
  public boolean wasForcedAfter(long epoch) {
    return lineage().stream()
        .map(Ancestor::leadership)
        .anyMatch(each -> each.isForced() && each.epoch() > epoch);
  }

  /**
   * This leadership and the ancestors that it continues, newest first. A reader that has followed
   * one of them up to its {@code through} has a prefix of this state's history. The list ends at a
   * forced promotion, which may revive writes that the reader has seen skipped. It also ends where
   * a node was known to differ, because the reader may have that node's wrong values.
   *
   * @param lastVersion the newest version of this leadership
   * @param firstEpoch the first epoch after the latest restore, which may have changed the data
   */
  public List<Ancestor> unbrokenLineage(long lastVersion, long firstEpoch) {
    return Stream.concat(Stream.of(new Ancestor(leadership, lastVersion)), ancestors.stream())
        .takeWhile(each -> !each.leadership().isAbandoned())
        .takeWhile(each -> each.leadership().epoch() >= firstEpoch)
        .takeWhile(each -> !wasForcedAfter(each.leadership().epoch()))
        .takeWhile(each -> !hasDivergedAfter(each.leadership().epoch()))
        .toList();
  }

  private boolean hasDivergedAfter(long epoch) {
    return lineage().stream()
        .map(Ancestor::leadership)
        .anyMatch(each -> each.isAfterDivergence() && each.epoch() > epoch);
  }

  /** Ancestors of lower epochs are not remembered; 0 if all are. */
  private long forgottenBelowEpoch() {
    Leadership oldest = lineage().get(ancestors.size()).leadership();
    return oldest.isAbandoned() || ancestors.size() >= MAX_ANCESTORS ? oldest.epoch() : 0;
  }

  /** This leadership and its ancestors, newest first. */
  private List<Ancestor> lineage() {
    return Stream.concat(Stream.of(new Ancestor(leadership, Long.MAX_VALUE)), ancestors.stream())
        .toList();
  }

  /**
   * An earlier leadership whose writes this state contains.
   *
   * @param through the state has all of that leadership's writes through this version; later ones
   *     may have been lost
   */
  public record Ancestor(Leadership leadership, long through) {

    /** Of an abandoned leadership, only the epoch is known. */
    private boolean mayBe(Leadership other) {
      return (leadership.isAbandoned() || other.isAbandoned())
          ? leadership.epoch() == other.epoch()
          : leadership.equals(other);
    }
  }
}
