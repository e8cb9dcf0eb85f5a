package io.quorate.core.response;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;

/** What a pending response waits for. Equal values name the same event. */
public sealed interface Evidence {

  /** The write whose last mutation has this version is confirmed by the current leader. */
  record Quorum(long version) implements Evidence {}

  /** A write of this key becomes visible. */
  record Visible(Key key) implements Evidence {}

  /** This node has the revision: a leader has made it visible, or a follower has applied it. */
  record Reached(Revision revision) implements Evidence {}

  /** The evidence without an argument. */
  enum Basic implements Evidence {
    /** The leader holds its read lease. */
    READ_LEASE,
    /** More followers may hold a write that is no longer pending. */
    COPIES
  }
}
