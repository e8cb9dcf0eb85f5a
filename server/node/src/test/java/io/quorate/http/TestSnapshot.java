package io.quorate.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.replication.api.SnapshotStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot with scripted parts that checks its reader: calls must not overlap, and the stream
 * must be closed once.
 */
public final class TestSnapshot implements SnapshotStream {

  private final Queue<CompletableFuture<@Nullable ByteBuf>> scripted = new ArrayDeque<>();
  private @Nullable CompletableFuture<@Nullable ByteBuf> outstanding;

  /** The number of parts requested. */
  public final AtomicInteger requestedParts = new AtomicInteger();

  public final AtomicInteger closed = new AtomicInteger();

  /** The result of {@link #begin}. */
  public CompletableFuture<Boolean> beginning = CompletableFuture.completedFuture(true);

  public boolean mayBeBehind;

  private volatile boolean begun;

  /** The reader's violation of the contract; empty if there is none. */
  private volatile String violation = "";

  public synchronized TestSnapshot part(String text) {
    scripted.add(CompletableFuture.completedFuture(bytes(text)));
    return this;
  }

  /** Adds a part that the test completes later. */
  public synchronized CompletableFuture<@Nullable ByteBuf> later() {
    CompletableFuture<@Nullable ByteBuf> part = new CompletableFuture<>();
    scripted.add(part);
    return part;
  }

  /** Adds a part that never completes. */
  TestSnapshot pending() {
    later();
    return this;
  }

  public static ByteBuf bytes(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  public String violation() {
    return violation;
  }

  @Override
  public CompletionStage<Boolean> begin(long timeoutNanos) {
    if (begun) {
      violation = "begun twice";
    }
    begun = true;
    return beginning;
  }

  @Override
  public boolean mayBeBehind() {
    return mayBeBehind;
  }

  /** Returns the scripted parts, then the end of the stream. */
  @Override
  public synchronized CompletionStage<@Nullable ByteBuf> next() {
    check("next");
    if (!begun) {
      violation = "next before it began";
    }
    requestedParts.incrementAndGet();
    CompletableFuture<@Nullable ByteBuf> part = scripted.poll();
    outstanding = part == null ? CompletableFuture.completedFuture(null) : part;
    return outstanding;
  }

  @Override
  public synchronized void close() {
    check("close");
    if (!beginning.isDone()) {
      violation = "close while it begins";
    }
    closed.incrementAndGet();
  }

  private void check(String call) {
    if (outstanding != null && !outstanding.isDone()) {
      violation = call + " while a part is outstanding";
    }
    if (closed.get() > 0) {
      violation = call + " after close";
    }
  }
}
