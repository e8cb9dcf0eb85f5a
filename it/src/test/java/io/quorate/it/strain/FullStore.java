package io.quorate.it.strain;

import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.workload.ClusterClient;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Adds keys until the store refuses them, and takes any space that becomes free. */
final class FullStore implements Strain {

  private static final String SMALL_VALUE = "s".repeat(200);
  private static final String LARGE_VALUE = "l".repeat(100_000);
  private static final int SMALL_BATCH_KEYS = 1_000;
  private static final int LARGE_BATCH_KEYS = 8;

  private final Round round;
  private final ClusterClient client;

  /** The number of batches with small values. Large values then fill the rest of the store. */
  private final int smallBatches;

  private final AtomicLong sent = new AtomicLong();

  /** The batches that may have been applied. */
  private final Set<KeyBatch> stored = ConcurrentHashMap.newKeySet();

  private volatile boolean refused;

  FullStore(Round round) {
    this.round = round;
    this.client = round.cluster().client();
    this.smallBatches = 1 << round.random().nextInt(8);
  }

  @Override
  public String start() {
    round.repeat(4, this::addBatch);
    return smallBatches * SMALL_BATCH_KEYS + " small values, then large ones";
  }

  private void addBatch() {
    long number = sent.getAndIncrement();
    boolean small = number < smallBatches;
    String value = small ? SMALL_VALUE : LARGE_VALUE;
    String prefix = round.prefix("fill") + number + "/";
    KeyBatch batch = new KeyBatch(prefix, small ? SMALL_BATCH_KEYS : LARGE_BATCH_KEYS);
    stored.add(batch);
    WriteResult result = batch.put(client, value);
    if (round.succeeded(result)) {
      round.cluster().ledger().recordFinalValue(batch.firstKey(), Optional.of(value));
    } else if (result.outcome().equals("not_applied")) {
      stored.remove(batch);
    }
    if (result.status() == 507) {
      refused = true;
      round.pause(Duration.ofSeconds(1));
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return refused;
  }

  @Override
  public void cleanUp() {
    KeyBatch.deleteAll(stored, client);
  }
}
