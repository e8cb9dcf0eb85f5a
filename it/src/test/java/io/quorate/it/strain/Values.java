package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.client.WriteTarget;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A fixed set of keys whose values have one size, so that even a full store accepts overwrites.
 * Thread-safe.
 */
final class Values {

  private final String prefix;
  private final int count;
  private final int valueBytes;
  private final ClusterClient client;
  private final Ledger ledger;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong confirmed = new AtomicLong();
  private final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();

  Values(String prefix, int count, int valueBytes, ClusterClient client, Ledger ledger) {
    this.prefix = prefix;
    this.count = count;
    this.valueBytes = valueBytes;
    this.client = client;
    this.ledger = ledger;
  }

  /** Writes each key. */
  void create() {
    for (int index = 0; index < count; index++) {
      String key = key(index);
      Eventually.asserted(
          () -> assertThat(put(client, key, sent.getAndIncrement(), "").status()).isEqualTo(200));
    }
  }

  /** Overwrites the next key in turn. */
  WriteResult overwrite(String query) {
    return overwrite(client, query);
  }

  /** The same through another client. */
  WriteResult overwrite(WriteTarget target, String query) {
    long number = sent.getAndIncrement();
    return put(target, key(number), number, query);
  }

  private WriteResult put(WriteTarget target, String key, long number, String query) {
    String stamp = number + " ";
    String value = stamp + "v".repeat(valueBytes - stamp.length());
    WriteResult result = target.put(key, value, query);
    statuses.merge(result.status(), 1, Integer::sum);
    if (result.status() == 200 && !query.equals("w=0")) {
      ledger.recordOverwrite(key, value, result);
      confirmed.incrementAndGet();
    }
    return result;
  }

  String key(long number) {
    return prefix + number % count;
  }

  int count() {
    return count;
  }

  /** The number of confirmed writes so far. */
  long confirmed() {
    return confirmed.get();
  }

  /** How often each status was the response since the last call. No write may be under way. */
  Map<Integer, Integer> takeStatuses() {
    Map<Integer, Integer> taken = new TreeMap<>(statuses);
    statuses.clear();
    return taken;
  }
}
