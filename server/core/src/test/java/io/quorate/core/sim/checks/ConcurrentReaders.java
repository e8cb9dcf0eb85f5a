package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyPage.Visibility;
import io.quorate.core.store.KeyRange;
import io.quorate.core.store.Pages;
import io.quorate.core.store.Store;
import io.quorate.core.store.StoreCopy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists and copies stores as other threads do: the cluster runs on between any two keys. The
 * readers change nothing, so a seed has the same events with and without them.
 */
public final class ConcurrentReaders {

  private static final int MAX_EVENTS_BETWEEN_KEYS = 80;

  /** What a listing shows of a group, whose key may be any of its own. */
  private static final String GROUP = "a group";

  /** The parameters of a listing. An empty delimiter stands for none. */
  private record Query(String prefix, String delimiter, boolean reverse, int limit) {

    Comparator<String> order() {
      return reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
    }

    /** The name of the key's group; null if it has none. */
    @Nullable String groupOf(String key) {
      int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
      return at < 0 ? null : key.substring(0, at + delimiter.length());
    }

    /** What a page shows of this key: a name, and a revision or {@link #GROUP}. */
    Map.Entry<String, String> itemOf(Key key, Entry entry) {
      String group = groupOf(key.toString());
      return group == null
          ? Map.entry(key.toString(), entry.revision().toString())
          : Map.entry(group, GROUP);
    }
  }

  private final SimWorld world;
  private final SplittableRandom random;
  private final Runnable nextEvent;

  /**
   * @param nextEvent runs one event of the cluster, or none once the readers are to end
   */
  public ConcurrentReaders(SimWorld world, Runnable nextEvent) {
    this.world = world;
    this.random = world.randomFor("concurrent readers");
    this.nextEvent = nextEvent;
  }

  /** Runs some events, and one reader among them if its node is up. */
  public void runOne() {
    runCluster();
    SimNode node = world.anyNode(random);
    if (!node.isRunning()) {
      return;
    }
    if (random.nextInt(4) == 0) {
      copy(node);
    } else {
      list(node, drawQuery());
    }
  }

  private void runCluster() {
    for (int events = random.nextInt(MAX_EVENTS_BETWEEN_KEYS); events > 0; events--) {
      nextEvent.run();
    }
  }

  private Query drawQuery() {
    return new Query(
        random.nextInt(8) == 0 ? "key1" : "key",
        random.nextInt(4) == 0 ? "1" : "",
        random.nextInt(4) == 0,
        random.nextInt(1, world.plan.keys() + 2));
  }

  /** Each page must show exactly the keys between its bounds, as they are when its reader ends. */
  private void list(SimNode node, Query query) {
    Store store = node.node().store();
    Ledger serving = node.isServing() ? world.oracle.ledgerOf(node) : null;
    Visibility visibility =
        serving != null && random.nextBoolean() ? Visibility.CONFIRMED : Visibility.NEWEST;
    Key none = Key.of("");
    var range =
        new KeyRange(
            Key.of(query.prefix()), none, none, query.reverse(), Key.of(query.delimiter()));
    while (true) {
      KeyPage page =
          Pages.readInterleaved(store, range, query.limit(), visibility, this::runCluster);
      if (page == null
          || (visibility == Visibility.CONFIRMED && world.oracle.ledgerOf(node) != serving)) {
        return;
      }
      check(node, query, page, contents(store, query, visibility));
      Key next = page.next();
      if (next == null) {
        return;
      }
      range = range.continuedAfter(next);
      runCluster();
    }
  }

  private NavigableMap<String, String> contents(Store store, Query query, Visibility visibility) {
    NavigableMap<String, String> contents = new TreeMap<>(query.order());
    for (Key key : world.oracle.keys) {
      Entry entry = Pages.read(store, key, visibility);
      if (entry != null && !entry.isTombstone() && key.toString().startsWith(query.prefix())) {
        Map.Entry<String, String> item = query.itemOf(key, entry);
        contents.put(item.getKey(), item.getValue());
      }
    }
    return contents;
  }

  private static void check(
      SimNode node, Query query, KeyPage page, NavigableMap<String, String> contents) {
    String after = page.range().after().toString();
    Key next = page.next();
    if (!after.isEmpty()) {
      contents.headMap(after, /* inclusive= */ true).clear();
    }
    if (next != null) {
      contents.tailMap(next.toString(), /* inclusive= */ false).clear();
    }
    List<Map.Entry<String, String>> shown =
        page.items().stream().map(item -> query.itemOf(item.key(), item.entry())).toList();
    boolean advances =
        next == null || after.isEmpty() || query.order().compare(next.toString(), after) > 0;
    if (!advances
        || shown.size() > query.limit()
        || !shown.equals(List.copyOf(contents.entrySet()))) {
      throw new InvariantViolation(
          Invariant.PAGE_IS_CURRENT,
          node + " lists " + shown + " of " + contents + " after " + after + " for " + query);
    }
  }

  /** A copy, such as a backup, must show the entries and receipts of the moment when it began. */
  private void copy(SimNode node) {
    Store store = node.node().store();
    Set<String> expected = new TreeSet<>();
    store
        .entries()
        .forEach(held -> expected.add(nameOf(held.getValue().toMutation(held.getKey()))));
    store.copyOfReceipts().forEach(receipt -> expected.add(nameOf(receipt)));
    Set<String> copied = new TreeSet<>();
    StoreCopy copy = store.copy(Long.MAX_VALUE);
    while (copy.hasNext()) {
      Mutation mutation = copy.next();
      copied.add(nameOf(mutation));
      if (!mutation.attributes().receiptOnly()) {
        runCluster();
      }
    }
    store.releaseCopy(copy);
    if (!copied.equals(expected)) {
      throw new InvariantViolation(
          Invariant.COPY_IS_OF_ITS_START, node + " copies " + copied + " of " + expected);
    }
  }

  private static String nameOf(Mutation mutation) {
    String kind = mutation.attributes().receiptOnly() ? "receipt of " : "";
    return kind + mutation.key() + " @" + mutation.revision();
  }
}
