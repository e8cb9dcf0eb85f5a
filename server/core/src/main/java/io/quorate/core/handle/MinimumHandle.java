package io.quorate.core.handle;

/** A leader's minimum and default write quorum. */
public interface MinimumHandle {

  int fixed();

  int defaultQuorum();
}
