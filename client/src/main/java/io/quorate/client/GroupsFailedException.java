package io.quorate.client;

import java.util.Collections;
import java.util.SortedMap;

/**
 * Some groups of {@link QuorateClient#writeGroups} have failed. Each group's index is either in
 * {@link #applied} or in {@link #failures}.
 *
 * <p>This is no {@link QuorateException}, whose class gives one outcome for a whole call. Its cause
 * is the first failure.
 */
public final class GroupsFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient SortedMap<Integer, WriteResult> applied;
  private final transient SortedMap<Integer, QuorateException> failures;

  GroupsFailedException(
      SortedMap<Integer, WriteResult> applied, SortedMap<Integer, QuorateException> failures) {
    super(
        failures.size()
            + " of "
            + (applied.size() + failures.size())
            + " groups have failed, first the one at index "
            + failures.firstKey()
            + ": "
            + first(failures).getMessage(),
        first(failures));
    this.applied = Collections.unmodifiableSortedMap(applied);
    this.failures = Collections.unmodifiableSortedMap(failures);
  }

  private static QuorateException first(SortedMap<Integer, QuorateException> failures) {
    return failures.values().iterator().next();
  }

  /** The confirmed groups, by their index. */
  public SortedMap<Integer, WriteResult> applied() {
    return applied;
  }

  /**
   * Why each other group has failed, by its index. A group with an {@link UnknownOutcomeException}
   * may be applied. One that was never sent has an {@link UnavailableException}.
   */
  public SortedMap<Integer, QuorateException> failures() {
    return failures;
  }
}
