package io.quorate.it.undo;

import static io.quorate.it.undo.LedgerClient.item;
import static io.quorate.it.undo.LedgerClient.putItem;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.Revision;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.undo.Ledger.Expiry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * One client that sends every kind of write at random. All clients share the keys of {@link
 * #VALUES} and {@link #COUNTERS}. Leases and expiring keys belong to one client.
 */
final class MixedWriter {

  static final String VALUES = "values/";
  static final String COUNTERS = "counters/";

  private static final int VALUE_KEYS = 40;
  private static final int COUNTER_KEYS = 3;
  private static final int MAX_ITEMS = 8;

  /** Outlasts the test. */
  private static final String LONG_TTL = "1d";

  /** Leaves CPU time to the nodes and the backup, and keeps all writes in the nodes' history. */
  private static final Duration PACE = Duration.ofMillis(15);

  private enum Kind {
    PUT,
    DELETE,
    BATCH,
    LIST,
    COUNTER,
    LEASE,
    EXPIRY
  }

  private final String name;
  private final SplittableRandom random;
  private final Ledger ledger;
  private final LedgerClient client;

  /** Makes every value and every expiring key unique. */
  private int serial;

  private boolean holdsLease;

  MixedWriter(String name, SplittableRandom random, Cluster cluster, Ledger ledger) {
    this.name = name;
    this.random = random;
    this.ledger = ledger;
    this.client = new LedgerClient(cluster.nodes(), ledger);
  }

  /** Writes until it is stopped. Every key with a short time to live has expired by then. */
  void run(BooleanSupplier stopping) {
    while (!stopping.getAsBoolean()) {
      switch (Kind.values()[random.nextInt(Kind.values().length)]) {
        case PUT -> client.put(valueKey(), text());
        case DELETE -> client.delete(valueKey());
        case BATCH -> client.batch(withDistinctKeys(items()));
        case LIST -> client.list(items());
        case COUNTER -> client.batch(List.of(add()));
        case LEASE -> useLease();
        case EXPIRY -> letExpire();
      }
      LockSupport.parkNanos(PACE.toNanos());
    }
  }

  private List<ObjectNode> items() {
    List<ObjectNode> items = new ArrayList<>();
    for (int left = random.nextInt(2, MAX_ITEMS + 1); left > 0; left--) {
      items.add(
          switch (random.nextInt(7)) {
            case 0 -> item("delete", valueKey());
            case 1 -> add();
            case 2 -> item("put", valueKey()).put("value_base64", binary());
            case 3 -> putItem(valueKey(), text()).put("ttl", LONG_TTL);
            case 4 -> putItem(valueKey(), "");
            default -> putItem(valueKey(), text());
          });
    }
    return items;
  }

  private static List<ObjectNode> withDistinctKeys(List<ObjectNode> items) {
    Set<String> keys = new HashSet<>();
    return items.stream().filter(item -> keys.add(item.required("key").asText())).toList();
  }

  private void useLease() {
    String lease = "leases/" + name;
    List<String> attached = List.of("attached/" + name + "/a", "attached/" + name + "/b");
    if (!holdsLease) {
      client.batch(leaseItems(lease, LONG_TTL, attached));
      holdsLease = true;
    } else if (random.nextBoolean()) {
      client.renew(lease, name, LONG_TTL);
    } else {
      client.release(lease, attached);
      holdsLease = false;
    }
  }

  /**
   * Creates a short-lived key, sometimes as a lease, and writes on condition that the key exists
   * until that fails. Batches are serializable, so the last such write is before the expiry.
   */
  private void letExpire() {
    String key = "expiring/" + name + "/" + serial++;
    List<String> attached = random.nextBoolean() ? List.of() : List.of(key + "/a", key + "/b");
    Revision present = client.batch(leaseItems(key, random.nextInt(20, 150) + "ms", attached));
    while (true) {
      Optional<Revision> probe = client.tryBatch(probe(key, "if_match"));
      if (probe.isEmpty()) {
        break;
      }
      present = probe.get();
      LockSupport.parkNanos(PACE.toNanos());
    }
    Set<String> keys = new HashSet<>(attached);
    keys.add(key);
    ledger.add(new Expiry(keys, present, client.batch(probe(key, "if_none_match"))));
  }

  private List<ObjectNode> probe(String key, String condition) {
    return List.of(item("check", key).put(condition, "*"), putItem("probes/" + name, text()));
  }

  private List<ObjectNode> leaseItems(String lease, String ttl, List<String> attached) {
    List<ObjectNode> items = new ArrayList<>(List.of(putItem(lease, name).put("ttl", ttl)));
    attached.forEach(key -> items.add(putItem(key, text()).put("lease", lease)));
    return items;
  }

  private ObjectNode add() {
    return item("add", COUNTERS + random.nextInt(COUNTER_KEYS))
        .put("amount", random.nextInt(1, 100));
  }

  private String valueKey() {
    return VALUES + random.nextInt(VALUE_KEYS);
  }

  private String text() {
    return name + " \u20ac\n\"" + serial++;
  }

  /** Bytes that are not UTF-8, in Base64. */
  private String binary() {
    byte[] bytes = new byte[random.nextInt(1, 100)];
    random.nextBytes(bytes);
    bytes[0] = (byte) 0xff;
    return Base64.getEncoder().encodeToString(bytes);
  }
}
