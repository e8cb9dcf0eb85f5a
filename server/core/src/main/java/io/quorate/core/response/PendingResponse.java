package io.quorate.core.response;

import org.jspecify.annotations.Nullable;

/**
 * A response that waits in {@link PendingResponses}. Exactly one of {@link #respond}, {@link
 * #timeOut} and {@link #onLeadershipEnded} is called, once, after the response has left the table.
 */
public abstract class PendingResponse {

  final long deadlineNanos;

  /** Invariant: null exactly while the response is not in the table. */
  @Nullable Evidence awaited;

  /** The ring of the responses that await the same evidence, in order of arrival. */
  PendingResponse previous = this;

  PendingResponse next = this;

  /** Counts up with each new ring. The same for all of its responses. */
  long ringNumber;

  /** What the table has recorded of {@link #heapBytes} and {@link #isStuck}. */
  long chargedBytes;

  boolean listedAsStuck;

  protected PendingResponse(long deadlineNanos) {
    this.deadlineNanos = deadlineNanos;
  }

  /**
   * What the response still waits for; null if it can be sent.
   *
   * @param arrived the evidence that was just signalled; null when the response is added
   */
  protected abstract @Nullable Evidence missing(@Nullable Evidence arrived);

  /** Sends the response, because nothing is missing. */
  protected abstract void respond();

  /** Reports that the evidence has not come in time. */
  protected abstract void timeOut();

  /** Reports that the evidence will never come to this node. */
  protected void onLeadershipEnded() {
    timeOut();
  }

  /** The heap that the response and its request retain. */
  protected abstract long heapBytes();

  /** Whether the response is to a read. Reads have a limit of their own. */
  protected boolean isRead() {
    return false;
  }

  /** Whether the write is already visible, and the response waits for further copies. */
  protected boolean isStuck() {
    return false;
  }

  /**
   * Evidence about a lower version is of no use to this response. Among the responses that await
   * the same evidence, a later one never has a lower version.
   */
  protected long fromVersion() {
    return 0;
  }
}
