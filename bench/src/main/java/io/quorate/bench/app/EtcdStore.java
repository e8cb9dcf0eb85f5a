package io.quorate.bench.app;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.OptionsUtil;
import io.etcd.jetcd.options.PutOption;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** One client of jetcd with default options, which all threads share. */
final class EtcdStore implements CoordinationClient, OptimisticClient {
  /** Outlasts every run, so that etcd is spared the renewals. */
  private static final Duration LEASE_TTL = Duration.ofDays(1);

  private final Client client;
  private final KV keys;

  /** A lease identifies the holder of a lock, so each thread has its own. */
  @SuppressWarnings("ThreadLocalUsage") // The process has one store.
  private final ThreadLocal<Long> leases;

  EtcdStore(int port) {
    client = Client.builder().endpoints("http://" + LocalCluster.HOST + ":" + port).build();
    keys = client.getKVClient();
    leases =
        ThreadLocal.withInitial(
            () -> client.getLeaseClient().grant(LEASE_TTL.toSeconds()).join().getID());
  }

  @Override
  public void put(String key, byte[] value) {
    keys.put(encode(key), ByteSequence.from(value)).join();
  }

  @Override
  public byte[] get(String key) {
    return keys.get(encode(key)).join().getKvs().get(0).getValue().getBytes();
  }

  @Override
  public void withLock(String name, Runnable action) {
    ByteSequence holder = client.getLockClient().lock(encode(name), leases.get()).join().getKey();
    try {
      action.run();
    } finally {
      client.getLockClient().unlock(holder).join();
    }
  }

  @Override
  public boolean tryTransfer(String from, String to) {
    List<GetResponse> read =
        keys.txn().Then(read(from), read(to)).commit().join().getGetResponses();
    KeyValue payer = read.get(0).getKvs().get(0);
    KeyValue payee = read.get(1).getKvs().get(0);
    return keys.txn()
        .If(unchanged(payer), unchanged(payee))
        .Then(add(payer, -1), add(payee, 1))
        .commit()
        .join()
        .isSucceeded();
  }

  private static Op read(String key) {
    return Op.get(encode(key), GetOption.DEFAULT);
  }

  private static Cmp unchanged(KeyValue account) {
    return new Cmp(account.getKey(), Cmp.Op.EQUAL, CmpTarget.modRevision(account.getModRevision()));
  }

  private static Op add(KeyValue account, int amount) {
    byte[] balance = Decimal.add(account.getValue().getBytes(), amount);
    return Op.put(account.getKey(), ByteSequence.from(balance), PutOption.DEFAULT);
  }

  @Override
  public int scan(String prefix, String from, int limit) {
    GetOption range =
        GetOption.builder()
            .withRange(OptionsUtil.prefixEndOf(encode(prefix)))
            .withLimit(limit)
            .build();
    return keys.get(encode(from), range).join().getKvs().size();
  }

  @Override
  public Runnable watch(String key, Consumer<byte[]> listener) {
    return client
            .getWatchClient()
            .watch(
                encode(key),
                response ->
                    response
                        .getEvents()
                        .forEach(
                            event -> listener.accept(event.getKeyValue().getValue().getBytes())))
        ::close;
  }

  private static ByteSequence encode(String key) {
    return ByteSequence.from(key, StandardCharsets.UTF_8);
  }
}
