package io.quorate.core.handle;

import io.quorate.core.kv.Expirer;
import io.quorate.core.kv.WriteObserver;
import io.quorate.core.view.LeaderStatus;

/** A leader's writes. */
public interface WritesHandle {

  LeaderStatus status();

  int unconfirmed();

  int largestQuorum();

  boolean everyWriteNeedsAFollower();

  boolean isStoreStillFull();

  long completions(int required, int follower);

  Expirer expirer();

  void setObserver(WriteObserver observer);
}
