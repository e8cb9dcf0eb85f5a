package io.quorate.core.compare;

import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.state.NodeState;
import java.util.BitSet;
import java.util.List;

/**
 * A follower's side of a {@link Comparison}, for one range. The owner of the state creates the scan
 * and checks {@link #isValid} afterwards, so that another thread can read the range in between.
 */
public final class FollowerScan {

  private final NodeState state;
  private final ProcessIdentity process;
  private final RangeRequest request;
  private final long appliedVersion;
  private final long installs;
  private final boolean wasComparable;

  public FollowerScan(NodeState state, ProcessIdentity process, RangeRequest request) {
    this.state = state;
    this.process = process;
    this.request = request;
    this.appliedVersion = state.appliedVersion();
    this.installs = state.store().timesPartial();
    this.wasComparable = isComparable();
  }

  /**
   * Whether the store has been a complete state of the requester's leadership since this scan
   * began. A snapshot removes and replaces keys in any order, which would look like corruption.
   */
  public boolean isValid() {
    return wasComparable && isComparable() && installs == state.store().timesPartial();
  }

  private boolean isComparable() {
    return !state.isUninitialised()
        && state.epochState().leadership().equals(request.leadership())
        && state.votedFor().equals(request.leadership())
        && state.isIntact()
        && !state.store().isPartial()
        && appliedVersion >= request.version();
  }

  /** The reply for these contents of the requested range. Any thread may call this method. */
  public RangeReply reply(RangeContents contents) {
    int buckets = request.sums().size();
    List<Long> sums = contents.sums(buckets);
    BitSet unequal = new BitSet();
    for (int bucket = 0; bucket < buckets; bucket++) {
      unequal.set(bucket, !sums.get(bucket).equals(request.sums().get(bucket)));
    }
    return new RangeReply(
        process,
        appliedVersion,
        contents.end(),
        contents.digest(),
        unequal,
        contents.entriesIn(unequal, buckets));
  }
}
