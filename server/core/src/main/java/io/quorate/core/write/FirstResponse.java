package io.quorate.core.write;

import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.response.Evidence;
import org.jspecify.annotations.Nullable;

/** The response to the request that was appended. It waits for the write's quorum. */
final class FirstResponse extends WriteResponse {

  private final Write write;
  private final PendingWrites pending;

  /**
   * @param write a pending write
   */
  FirstResponse(WriteRequest request, Write write, PendingWrites pending) {
    super(request, write.last().key(), write.reads().results());
    this.write = write;
    this.pending = pending;
  }

  @Override
  protected @Nullable Evidence missing(@Nullable Evidence arrived) {
    return write.state() == Write.State.CONFIRMED ? null : new Evidence.Quorum(write.version());
  }

  @Override
  WriteResult result() {
    return write.result(lastKey, results);
  }

  @Override
  protected void timeOut() {
    if (write.state() == Write.State.PENDING) {
      pending.markOverdue(write);
    }
    super.timeOut();
  }

  @Override
  protected boolean isStuck() {
    return write.state() == Write.State.STUCK;
  }
}
