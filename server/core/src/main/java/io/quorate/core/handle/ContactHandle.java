package io.quorate.core.handle;

import io.quorate.core.state.ReadLease;

/** A leader's contact with a quorum, and its read lease. */
public interface ContactHandle {

  boolean hasQuorumContact(long nowNanos);

  ReadLease readLease();

  long readableUntilNanos();
}
