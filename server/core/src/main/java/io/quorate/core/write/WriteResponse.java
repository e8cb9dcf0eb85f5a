package io.quorate.core.write;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.response.PendingResponse;

/** The response to a request whose write has a version. */
abstract class WriteResponse extends PendingResponse {

  /** This object, its places in the table, and the numbers of a stuck write. */
  private static final long BYTES = 350;

  final Key lastKey;
  final Results results;
  private final Waiter waiter;

  WriteResponse(WriteRequest request, Key lastKey, Results results) {
    super(request.deadlineNanos());
    this.waiter = request.waiter();
    this.lastKey = lastKey;
    this.results = results;
  }

  /** What is known about the write now. */
  abstract WriteResult result();

  @Override
  protected final void respond() {
    waiter.completed(result(), Waiter.Outcome.CONFIRMED);
  }

  @Override
  protected void timeOut() {
    waiter.completed(result(), Waiter.Outcome.UNCONFIRMED);
  }

  @Override
  protected final void onLeadershipEnded() {
    waiter.completed(result(), Waiter.Outcome.UNKNOWN);
  }

  /** While the write is pending, it is charged for the key and the results. */
  @Override
  protected final long heapBytes() {
    long kept = isStuck() ? lastKey.bytes().length + results.heapBytes() : 0;
    return BYTES + waiter.heapBytes() + kept;
  }
}
