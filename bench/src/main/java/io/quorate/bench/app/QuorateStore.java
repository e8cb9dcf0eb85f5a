package io.quorate.bench.app;

import io.quorate.client.QuorateClient;
import io.quorate.loadgen.cluster.LocalCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One client with default options, which all threads share. */
final class QuorateStore implements StoreClient {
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
}
