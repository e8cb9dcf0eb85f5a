package io.quorate.core.response;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The oldest response that awaits each evidence. Nearly all responses await the quorum of a recent
 * version, so those are in an array by version, which needs no hash and no allocation. A map has
 * the others, and those whose slot is taken.
 */
final class EvidenceIndex {

  private static final int MAX_SLOTS = 1 << 14;

  /** Invariant: each response here awaits a {@link Evidence.Quorum} that has its slot. */
  private final @Nullable PendingResponse[] byVersion;

  private final Map<Evidence, PendingResponse> others = new HashMap<>();

  private long rings;

  /**
   * @param writes how many writes may wait at a time
   */
  EvidenceIndex(int writes) {
    this.byVersion = new PendingResponse[Integer.highestOneBit(Math.min(writes, MAX_SLOTS)) * 2];
  }

  private int slot(Evidence.Quorum quorum) {
    return (int) quorum.version() & (byVersion.length - 1);
  }

  @Nullable PendingResponse get(Evidence evidence) {
    if (evidence instanceof Evidence.Quorum quorum) {
      PendingResponse found = byVersion[slot(quorum)];
      if (found != null
          && found.awaited instanceof Evidence.Quorum awaited
          && awaited.version() == quorum.version()) {
        return found;
      }
    }
    return others.isEmpty() ? null : others.get(evidence);
  }

  /** Adds a response that awaits this evidence, as no other one here does. */
  void add(Evidence evidence, PendingResponse response) {
    response.ringNumber = rings++;
    if (evidence instanceof Evidence.Quorum quorum && byVersion[slot(quorum)] == null) {
      byVersion[slot(quorum)] = response;
    } else {
      others.put(evidence, response);
    }
  }

  /** Removes the response if it is here, and lets the successor, if any, take its place. */
  void replace(Evidence evidence, PendingResponse response, @Nullable PendingResponse successor) {
    if (evidence instanceof Evidence.Quorum quorum && response.equals(byVersion[slot(quorum)])) {
      byVersion[slot(quorum)] = successor;
    } else if (successor == null) {
      others.remove(evidence, response);
    } else {
      others.replace(evidence, response, successor);
    }
  }

  /** All responses here, in a new list, in the order in which their evidence was first awaited. */
  List<PendingResponse> all() {
    List<PendingResponse> all = new ArrayList<>(others.values());
    for (PendingResponse response : byVersion) {
      if (response != null) {
        all.add(response);
      }
    }
    all.sort(Comparator.comparingLong(response -> response.ringNumber));
    return all;
  }
}
