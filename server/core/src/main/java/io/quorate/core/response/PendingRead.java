package io.quorate.core.response;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A read that is repeated once this node has reached a revision, or holds its read lease. */
public final class PendingRead extends PendingResponse {

  /** This object, its places in the table and the callback. */
  private static final long BYTES = 400;

  private final Evidence evidence;
  private final long requestBytes;
  private final Consumer<Boolean> callback;

  /**
   * @param requestBytes the heap that the callback retains
   * @param callback called once, with whether the evidence has come
   */
  public PendingRead(
      Evidence evidence, long deadlineNanos, long requestBytes, Consumer<Boolean> callback) {
    super(deadlineNanos);
    this.evidence = evidence;
    this.requestBytes = requestBytes;
    this.callback = callback;
  }

  @Override
  protected @Nullable Evidence missing(@Nullable Evidence arrived) {
    return arrived == null ? evidence : null;
  }

  @Override
  protected void respond() {
    callback.accept(true);
  }

  @Override
  protected void timeOut() {
    callback.accept(false);
  }

  @Override
  protected long heapBytes() {
    return BYTES + requestBytes;
  }

  @Override
  protected boolean isRead() {
    return true;
  }
}
