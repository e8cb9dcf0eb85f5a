package io.quorate.bench.app;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.quorate.loadgen.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One client of jetcd with default options, which all threads share. */
final class EtcdStore implements StoreClient {
  private final KV client;

  EtcdStore(int port) {
    client =
        Client.builder()
            .endpoints("http://" + LocalCluster.HOST + ":" + port)
            .build()
            .getKVClient();
  }

  @Override
  public void put(String key, byte[] value) {
    putConcurrently(List.of(key), value);
  }

  @Override
  public byte[] get(String key) {
    return client.get(encode(key)).join().getKvs().get(0).getValue().getBytes();
  }

  @Override
  public void putConcurrently(List<String> keys, byte[] value) {
    ByteSequence bytes = ByteSequence.from(value);
    var writes = keys.stream().map(key -> client.put(encode(key), bytes)).toList();
    writes.forEach(CompletableFuture::join);
  }

  private static ByteSequence encode(String key) {
    return ByteSequence.from(key, StandardCharsets.UTF_8);
  }
}
