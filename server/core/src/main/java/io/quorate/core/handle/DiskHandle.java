package io.quorate.core.handle;

import io.quorate.core.message.DiskSpeed;

/** How fast this node's disk is. */
public interface DiskHandle {

  DiskSpeed speed();

  long waitNanos();

  long latestWaitNanos();

  boolean isLogPaused();

  long slowNanos();

  void setSlowNanos(long nanos);
}
