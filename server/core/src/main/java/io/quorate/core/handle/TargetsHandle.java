package io.quorate.core.handle;

import io.quorate.core.message.DiskSpeed;

/** What makes a follower unfit to lead. */
public interface TargetsHandle {

  DiskSpeed diskSpeed(int follower);

  boolean isDiverged(int follower);

  void setDiverged(int follower, boolean diverged);
}
