package io.quorate.admin.backup.folder;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.EpochState.Ancestor;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.StateHead;
import io.quorate.log.record.GrowableBuffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The leaderships that have produced a cluster's state. Their IDs are random, so a lineage tells
 * whether a state continues another, which revisions alone cannot.
 *
 * @param leaderships newest first. The first is the current one, and has no last version
 * @param unclean whether the cluster may have lost confirmed writes
 */
public record Lineage(List<Ancestor> leaderships, boolean unclean) {

  /** The lineage in the head of a snapshot. */
  public static Lineage of(EpochState state) {
    List<Ancestor> all = new ArrayList<>();
    all.add(new Ancestor(state.leadership(), Long.MAX_VALUE));
    all.addAll(state.ancestors());
    return new Lineage(List.copyOf(all), state.unclean());
  }

  public Leadership current() {
    return leaderships.get(0).leadership();
  }

  /** Whether this state has every write that the other had through this version. */
  public boolean continues(Lineage other, long version) {
    return !other.current().isAbandoned()
        && leaderships.stream()
            .anyMatch(
                each -> each.leadership().equals(other.current()) && each.through() >= version);
  }

  /** Whether both have a common past, as a cluster has with one that was restored from it. */
  public boolean isRelatedTo(Lineage other) {
    return leaderships.stream()
        .map(Ancestor::leadership)
        .filter(leadership -> !leadership.isAbandoned())
        .anyMatch(
            own -> other.leaderships.stream().anyMatch(each -> each.leadership().equals(own)));
  }

  /** The revision of the state at this version, in the earliest epoch that had that state. */
  public Revision revisionAt(long version) {
    long epoch = current().epoch();
    for (Ancestor each : leaderships) {
      if (each.through() < version) {
        break;
      }
      epoch = each.leadership().epoch();
    }
    return new Revision(epoch, version);
  }

  /**
   * The head of a snapshot without tombstones at this revision. Empty if the revision's epoch is
   * not in this lineage, or began at a later version.
   */
  public Optional<StateHead> headAt(Revision revision) {
    long version = revision.version();
    for (int i = 0; i < leaderships.size(); i++) {
      Leadership leadership = leaderships.get(i).leadership();
      List<Ancestor> earlier = leaderships.subList(i + 1, leaderships.size());
      if (leadership.epoch() == revision.epoch()
          && (earlier.isEmpty() || earlier.get(0).through() <= version)) {
        var state = new EpochState(leadership, version, false, unclean, earlier);
        return Optional.of(
            new StateHead(
                state, leadership, version, version, new VersionRanges(), version, true, null));
      }
    }
    return Optional.empty();
  }

  static Lineage read(ByteBuffer in) {
    boolean unclean = in.getInt() != 0;
    List<Ancestor> all = new ArrayList<>();
    for (int remaining = in.getInt(); remaining > 0; remaining--) {
      all.add(new Ancestor(new Leadership(in.getLong(), in.getLong()), in.getLong()));
    }
    return new Lineage(List.copyOf(all), unclean);
  }

  void write(GrowableBuffer out) {
    out.i32(unclean ? 1 : 0).i32(leaderships.size());
    for (Ancestor each : leaderships) {
      out.i64(each.leadership().epoch()).i64(each.leadership().id()).i64(each.through());
    }
  }
}
