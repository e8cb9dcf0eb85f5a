package io.quorate.replication.export;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.store.Store;
import io.quorate.core.store.StoreCopy;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.process.Background;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.StreamAbortedException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's complete state at one version, as a snapshot file. A separate thread encodes the file
 * part by part while writes continue.
 */
final class StateStream implements SnapshotStream {

  /** The state at the start of the stream. */
  record Capture(SnapshotFile.Head head, StoreCopy copy, boolean mayBeBehind) {}

  private final EventLoop loop;
  private final Background background;
  private final SnapshotBarrier barrier;
  private final Store store;
  private final Supplier<SnapshotFile.Head> head;
  private final BooleanSupplier mayBeBehind;
  private final long limitBytes;

  /** Written on the loop, before {@link #begin} completes. */
  private @Nullable Capture capture;

  private SnapshotFile.@Nullable Writer writer;
  private boolean ended;

  /**
   * Holds nothing before {@link #begin}.
   *
   * @param head describes the state; called on the loop, which owns it
   * @param mayBeBehind whether other nodes may have newer writes; called on the loop
   * @param limitBytes how much may be overwritten while the state is read
   */
  StateStream(
      EventLoop loop,
      Background background,
      SnapshotBarrier barrier,
      Store store,
      Supplier<SnapshotFile.Head> head,
      BooleanSupplier mayBeBehind,
      long limitBytes) {
    this.loop = loop;
    this.background = background;
    this.barrier = barrier;
    this.store = store;
    this.head = head;
    this.mayBeBehind = mayBeBehind;
    this.limitBytes = limitBytes;
  }

  @Override
  public CompletionStage<Boolean> begin(long timeoutNanos) {
    return barrier.await(this::captureState, timeoutNanos);
  }

  private void captureState() {
    capture = new Capture(head.get(), store.copy(limitBytes), mayBeBehind.getAsBoolean());
  }

  @Override
  public boolean mayBeBehind() {
    return captured().mayBeBehind();
  }

  private Capture captured() {
    Capture state = capture;
    if (state == null) {
      throw new IllegalStateException("the stream has not begun");
    }
    return state;
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    Capture state = captured();
    return background.call(() -> part(state));
  }

  private @Nullable ByteBuf part(Capture state) {
    if (ended) {
      return null;
    }
    ByteBuf part = encodeNext(state);
    if (state.copy().hasOverflowed()) {
      part.release();
      throw new StreamAbortedException(
          "more was overwritten during the snapshot than fits in memory");
    }
    return part;
  }

  private ByteBuf encodeNext(Capture state) {
    SnapshotFile.Writer current = writer;
    if (current == null) {
      current = new SnapshotFile.Writer(state.head());
      writer = current;
      return Unpooled.copiedBuffer(current.bytes());
    }
    while (state.copy().hasNext()) {
      if (current.add(state.copy().next())) {
        return Unpooled.copiedBuffer(current.bytes());
      }
    }
    ended = true;
    return Unpooled.copiedBuffer(current.end(0));
  }

  @Override
  public void close() {
    Capture state = capture;
    if (state != null) {
      loop.execute(() -> store.releaseCopy(state.copy()));
    }
  }
}
