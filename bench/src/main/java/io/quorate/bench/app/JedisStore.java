package io.quorate.bench.app;

import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * Jedis with a connection for each thread, because {@code WAIT} blocks its connection. Writes and
 * one {@code WAIT 1} share a pipeline. That does not wait for the replica's fsync.
 */
final class JedisStore implements DataClient, BatchClient {
  private static final int WAIT_MILLIS = 5_000;

  @SuppressWarnings("ThreadLocalUsage") // The process has one store.
  private final ThreadLocal<Jedis> connections;

  JedisStore(int port) {
    connections =
        ThreadLocal.withInitial(() -> new Jedis(LocalCluster.HOST, port, 2 * WAIT_MILLIS));
  }

  @Override
  public void put(String key, byte[] value) {
    putConcurrently(List.of(key), value);
  }

  @Override
  public byte[] get(String key) {
    return Objects.requireNonNull(connections.get().get(encode(key)), "a key is missing");
  }

  @Override
  public void putConcurrently(List<String> keys, byte[] value) {
    write(pipeline -> keys.stream().map(key -> pipeline.set(encode(key), value)).toList());
  }

  @Override
  public void putBatch(List<String> keys, byte[] value) {
    byte[][] pairs = new byte[2 * keys.size()][];
    for (int at = 0; at < keys.size(); at++) {
      pairs[2 * at] = encode(keys.get(at));
      pairs[2 * at + 1] = value;
    }
    write(pipeline -> List.of(pipeline.mset(pairs)));
  }

  @Override
  public void increment(String key) {
    write(pipeline -> List.of(pipeline.incr(encode(key))));
  }

  private <T> void write(Function<Pipeline, List<Response<T>>> commands) {
    try (Pipeline pipeline = connections.get().pipelined()) {
      List<Response<T>> writes = commands.apply(pipeline);
      Response<Long> replicas = pipeline.waitReplicas(1, WAIT_MILLIS);
      pipeline.sync();
      writes.forEach(Response::get); // throws if the reply is an error
      if (replicas.get() == 0) {
        throw new IllegalStateException("no replica acknowledged a write");
      }
    }
  }

  private static byte[] encode(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
