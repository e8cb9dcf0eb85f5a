package io.quorate.bench.app;

import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One client with default options, which all threads share. */
final class QuorateStore implements DataClient, CoordinationClient {
  private static final Duration LOCK_TTL = Duration.ofSeconds(15);

  private final QuorateClient client;

  QuorateStore(int port) {
    client = QuorateClient.connect("http://" + LocalCluster.HOST + ":" + port);
  }

  @Override
  public void put(String key, byte[] value) {
    client.put(key, value);
  }

  @Override
  public byte[] get(String key) {
    return client.get(key).orElseThrow().value();
  }

  @Override
  public void putConcurrently(List<String> keys, byte[] value) {
    var writes = keys.stream().map(key -> client.async().put(key, value)).toList();
    writes.forEach(CompletableFuture::join);
  }

  @Override
  public void increment(String key) {
    client.increment(key, 1);
  }

  @Override
  public void withLock(String name, Runnable action) {
    FencedLock lock;
    try {
      lock = client.lock(name, LOCK_TTL);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
    try (lock) {
      action.run();
    }
  }

  @Override
  public void transfer(String from, String to) {
    client.transact(
        transaction -> {
          Map<String, KeyValue> balances = transaction.getAll(List.of(from, to));
          balances.forEach(
              (account, balance) ->
                  transaction.put(
                      account, Decimal.add(balance.value(), account.equals(from) ? -1 : 1)));
          return balances;
        });
  }

  @Override
  public int scan(String prefix, String from, int limit) {
    return client.page(prefix, from, limit, true).entries().size();
  }

  @Override
  public Runnable watch(String key, Consumer<byte[]> listener) {
    return client.watchKey(
            key, events -> events.forEach(event -> listener.accept(event.entry().value())))
        ::close;
  }

  @Override
  public void close() {
    client.close();
  }
}
