package io.quorate.it.strain;

import io.quorate.it.support.workload.ClusterClient;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Creates and deletes ever new keys, so that the nodes collect tombstones. */
final class ManyDeletes implements Strain {

  private static final int BATCH_KEYS = 1_000;
  private static final int MIN_DELETES = 50_000;

  private final Round round;
  private final ClusterClient client;
  private final String padding;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong deleted = new AtomicLong();

  /** The batches whose keys may exist. */
  private final Set<KeyBatch> stored = ConcurrentHashMap.newKeySet();

  ManyDeletes(Round round) {
    this.round = round;
    this.client = round.cluster().client();
    this.padding = "k".repeat(round.random().nextInt(300));
  }

  @Override
  public String start() {
    round.repeat(2, this::createAndDelete);
    return "keys padded by " + padding.length() + " bytes";
  }

  private void createAndDelete() {
    KeyBatch batch =
        new KeyBatch(round.prefix("deleted") + padding + sent.getAndIncrement() + "/", BATCH_KEYS);
    stored.add(batch);
    // A put with an unknown outcome could still be applied after the delete.
    boolean created = round.succeeded(batch.put(client, "value"));
    if (round.succeeded(batch.delete(client)) && created) {
      stored.remove(batch);
      round.cluster().ledger().recordFinalValue(batch.firstKey(), Optional.empty());
      deleted.addAndGet(BATCH_KEYS);
    }
  }

  @Override
  public boolean hasTakenEffect() {
    return deleted.get() >= MIN_DELETES;
  }

  @Override
  public void cleanUp() {
    KeyBatch.deleteAll(stored, client);
  }
}
