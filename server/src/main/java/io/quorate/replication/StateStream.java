package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.core.store.Store;
import io.quorate.core.store.StoreCopy;
import io.quorate.log.SnapshotFile;
import io.quorate.replication.api.Background;
import io.quorate.replication.api.BrokenOffException;
import io.quorate.replication.api.SnapshotStream;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's complete state at one version, as a snapshot file. A separate thread makes it part by
 * part while writes go on.
 */
final class StateStream implements SnapshotStream {

  /** What the state was when the stream began. */
  record Begun(SnapshotFile.Head head, StoreCopy copy) {}

  private final EventLoop loop;
  private final Background background;
  private final SnapshotBarrier moments;
  private final Store store;
  private final Supplier<SnapshotFile.Head> head;
  private final long limitBytes;

  /** Written on the loop, before {@link #begin} completes. */
  private @Nullable Begun begun;

  private SnapshotFile.@Nullable Writer writer;
  private boolean ended;

  /**
   * Holds nothing before {@link #begin}.
   *
   * @param head describes the state; called on the loop, which owns it
   * @param limitBytes how much may change while the state is read
   */
  StateStream(
      EventLoop loop,
      Background background,
      SnapshotBarrier moments,
      Store store,
      Supplier<SnapshotFile.Head> head,
      long limitBytes) {
    this.loop = loop;
    this.background = background;
    this.moments = moments;
    this.store = store;
    this.head = head;
    this.limitBytes = limitBytes;
  }

  @Override
  public CompletionStage<Boolean> begin(long timeoutNanos) {
    return moments.await(this::beginNow, timeoutNanos);
  }

  private void beginNow() {
    begun = new Begun(head.get(), store.copy(limitBytes));
  }

  @Override
  public CompletionStage<@Nullable ByteBuf> next() {
    Begun state = begun;
    if (state == null) {
      throw new IllegalStateException("the stream has not begun");
    }
    return background.call(() -> part(state));
  }

  private @Nullable ByteBuf part(Begun state) {
    if (ended) {
      return null;
    }
    ByteBuf made = make(state);
    if (state.copy().isOverfull()) {
      made.release();
      throw new BrokenOffException("more was overwritten during the snapshot than fits in memory");
    }
    return made;
  }

  private ByteBuf make(Begun state) {
    SnapshotFile.Writer writing = writer;
    if (writing == null) {
      writing = new SnapshotFile.Writer(state.head());
      writer = writing;
      return Unpooled.copiedBuffer(writing.bytes());
    }
    while (state.copy().hasNext()) {
      if (writing.add(state.copy().next())) {
        return Unpooled.copiedBuffer(writing.bytes());
      }
    }
    ended = true;
    return Unpooled.copiedBuffer(writing.end(0));
  }

  @Override
  public void close() {
    Begun state = begun;
    if (state != null) {
      loop.execute(() -> store.end(state.copy()));
    }
  }
}
