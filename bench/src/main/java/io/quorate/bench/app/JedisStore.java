package io.quorate.bench.app;

import io.quorate.loadgen.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * Jedis with a connection for each thread, because {@code WAIT} blocks its connection. Writes and
 * one {@code WAIT 1} share a pipeline. That does not wait for the replica's fsync.
 */
final class JedisStore implements DataClient {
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
    write(keys, (pipeline, key) -> pipeline.set(key, value));
  }

  @Override
  public void increment(String key) {
    write(List.of(key), Pipeline::incr);
  }

  private void write(List<String> keys, BiFunction<Pipeline, byte[], Response<?>> command) {
    try (Pipeline pipeline = connections.get().pipelined()) {
      List<Response<?>> writes =
          keys.stream().<Response<?>>map(key -> command.apply(pipeline, encode(key))).toList();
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
