package io.quorate.bench.app;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lettuce with two connections that all threads share: {@code WAIT} blocks its connection, so reads
 * have their own. The writes that gather during one {@code WAIT 1} are sent together, and share the
 * next.
 */
final class LettuceStore implements DataClient {
  private static final int WAIT_MILLIS = 5_000;

  /** Writes that share a {@code WAIT}. */
  private record Group(List<Supplier<RedisFuture<?>>> commands, CompletableFuture<Long> replicas) {
    Group() {
      this(new ArrayList<>(), new CompletableFuture<>());
    }
  }

  private final RedisAsyncCommands<byte[], byte[]> reads;
  private final StatefulRedisConnection<byte[], byte[]> writes;

  /** Guarded by this. Invariant: empty unless {@link #sending}. */
  private Group gathering = new Group();

  /** Guarded by this. Whether a group is in flight, whose reply sends the next. */
  private boolean sending;

  LettuceStore(int port) {
    RedisClient client = RedisClient.create(RedisURI.create(LocalCluster.HOST, port));
    reads = client.connect(ByteArrayCodec.INSTANCE).async();
    writes = client.connect(ByteArrayCodec.INSTANCE);
    writes.setAutoFlushCommands(false);
  }

  @Override
  public void put(String key, byte[] value) {
    write(List.of(set(key, value)));
  }

  @Override
  public byte[] get(String key) {
    return Objects.requireNonNull(
        reads.get(encode(key)).toCompletableFuture().join(), "a key is missing");
  }

  @Override
  public void putConcurrently(List<String> keys, byte[] value) {
    write(keys.stream().map(key -> set(key, value)).toList());
  }

  @Override
  public void increment(String key) {
    write(List.of(() -> writes.async().incr(encode(key))));
  }

  private Supplier<RedisFuture<?>> set(String key, byte[] value) {
    return () -> writes.async().set(encode(key), value);
  }

  private void write(List<Supplier<RedisFuture<?>>> commands) {
    Group group;
    boolean idle;
    synchronized (this) {
      group = gathering;
      group.commands().addAll(commands);
      idle = !sending;
      sending = true;
    }
    if (idle) {
      sendGathered();
    }
    if (group.replicas().join() == 0) {
      throw new IllegalStateException("no replica acknowledged a write");
    }
  }

  private void sendGathered() {
    Group group;
    synchronized (this) {
      group = gathering;
      sending = !group.commands().isEmpty();
      if (!sending) {
        return;
      }
      gathering = new Group();
    }
    List<RedisFuture<?>> replies =
        group.commands().stream().<RedisFuture<?>>map(Supplier::get).toList();
    writes
        .async()
        .waitForReplication(1, WAIT_MILLIS)
        .whenComplete((replicas, failure) -> sendGathered())
        // Replies arrive in order, so these joins only throw a write's error.
        .whenComplete(
            (replicas, failure) -> replies.forEach(reply -> reply.toCompletableFuture().join()))
        .whenComplete(
            (replicas, failure) -> {
              if (failure == null) {
                group.replicas().complete(replicas);
              } else {
                group.replicas().completeExceptionally(failure);
              }
            });
    writes.flushCommands();
  }

  private static byte[] encode(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
