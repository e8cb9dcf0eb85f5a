package io.quorate.core.store;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.store.KeyPage.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KeyPageTest {

  private static final Key NONE = Key.of("");

  /** Many keys are prefixes of others, some contain the lowest byte or go beyond ASCII. */
  private static final List<String> PARTS =
      List.of("a", "b", "/", "\u0000", "\u007f", "\u00e9", "\uffff", "\ud83d\ude00", "%2f", "&");

  private static final int PAIRS = 40;

  private final Store store = new Store(HeapRegions.NONE);
  private long version;

  @Test
  void indexHasExactlyTheKeysOfTheMap() {
    SplittableRandom random = new SplittableRandom(1);
    for (int step = 0; step < 3000; step++) {
      String key = key(random);
      Entry held = store.newest(Key.of(key));
      switch (random.nextInt(4)) {
        case 0 -> store.apply(mutation(key, "v", 1, ++version));
        case 1 ->
            store.putUnconfirmed(mutation(key, random.nextBoolean() ? "v" : null, 1, ++version));
        case 2 -> store.put(mutation(key, null, 1, ++version));
        default -> store.remove(Key.of(key), 1, held == null ? 0 : held.version());
      }
    }
    assertThat(indexed()).containsExactlyElementsOf(held());
    assertThat(held()).hasSizeGreaterThan(100);
  }

  @Test
  void pagesOfAnySizeShowTheKeysOfAPrefixInByteOrder() {
    SplittableRandom random = new SplittableRandom(2);
    TreeMap<Key, Revision> model = new TreeMap<>();
    for (int step = 0; step < 2000; step++) {
      Mutation next = mutation(key(random), random.nextInt(3) > 0 ? "v" : null, 1, ++version);
      store.apply(next);
      model.remove(next.key());
      if (!next.isDelete()) {
        model.put(next.key(), next.revision());
      }
    }
    for (int round = 0; round < 300; round++) {
      String prefix = round == 0 ? "" : key(random);
      Key after = round % 2 == 0 ? NONE : Key.of(key(random));
      int limit = random.nextInt(1, 40);
      List<Key> expected =
          model.tailMap(after, false).keySet().stream()
              .filter(key -> key.toString().startsWith(prefix))
              .toList();
      List<KeyPage.Item> walked = walk(prefix, after, limit, Visibility.NEWEST);
      assertThat(walked.stream().map(KeyPage.Item::key))
          .as("prefix %s, after %s, limit %s", prefix, after, limit)
          .containsExactlyElementsOf(expected);
      assertThat(walked).allMatch(item -> item.entry().revision().equals(model.get(item.key())));
    }
  }

  @Test
  void lastPageHasNoNextKey() {
    put("a1", "a2", "a3", "b");
    assertThat(page("a", 3).next()).isNull();
    assertThat(page("a", 2).next()).isEqualTo(Key.of("a2"));
    assertThat(page("c", 2).items()).isEmpty();
    assertThat(page("c", 2).next()).isNull();
  }

  @Test
  void confirmedPageShowsOnlyConfirmedKeys() {
    Mutation put = mutation("was there", "v", 1, 1);
    store.putUnconfirmed(put);
    store.confirm(put);
    store.putUnconfirmed(mutation("was there", null, 1, 2));
    store.putUnconfirmed(mutation("not yet", "v", 1, 3));
    Mutation delete = mutation("deleted", null, 1, 4);
    store.putUnconfirmed(delete);
    store.confirm(delete);
    store.putUnconfirmed(mutation("deleted", "v", 1, 5));
    assertThat(shown(Visibility.CONFIRMED)).containsExactly("was there 1.1");
    assertThat(shown(Visibility.NEWEST)).containsExactly("deleted 1.5", "not yet 1.3");
  }

  @Test
  void pageEndsEvenWithinALongRunOfDeletedKeys() {
    for (int i = 0; i < 2 * KeyPage.MAX_SCANNED; i++) {
      store.apply(mutation("a" + (100_000 + i), null, 1, ++version));
    }
    put("b");
    KeyPage first = page("", 10);
    assertThat(first.items()).isEmpty();
    assertThat(first.next()).isEqualTo(Key.of("a" + (100_000 + KeyPage.MAX_SCANNED - 1)));
    assertThat(walk("", NONE, 10, Visibility.NEWEST).stream().map(KeyPage.Item::key))
        .containsExactly(Key.of("b"));
  }

  @Test
  @Tag("slow")
  void pagesDuringWritesShowEachLastingKeyExactlyOnce() throws InterruptedException {
    Set<Key> stableKeys = new TreeSet<>();
    for (int i = 0; i < 3000; i += 3) {
      stableKeys.add(Key.of("key" + i));
      put("key" + i);
    }
    AtomicBoolean done = new AtomicBoolean();
    Thread writer = new Thread(() -> churn(done), "writer");
    writer.start();
    SplittableRandom random = new SplittableRandom(3);
    try {
      for (int round = 0; round < 200; round++) {
        List<Key> walked =
            walk("", NONE, random.nextInt(1, 200), Visibility.NEWEST).stream()
                .map(KeyPage.Item::key)
                .toList();
        Set<Key> once = new TreeSet<>(walked);
        assertThat(once).containsExactlyElementsOf(walked);
        assertThat(once.containsAll(stableKeys)).isTrue();
        assertThat(walked).noneMatch(key -> key.toString().startsWith("never"));
      }
    } finally {
      done.set(true);
      writer.join();
    }
    assertThat(indexed()).containsExactlyElementsOf(held());
  }

  @Test
  void partialStoreHasNoAtomicPage() {
    put("a");
    store.setPartial(true);
    assertThat(KeyPage.readAtomically(store, new KeyRange(NONE, NONE), 9, Visibility.NEWEST))
        .isNull();
    store.setPartial(false);
    assertThat(KeyPage.readAtomically(store, new KeyRange(NONE, NONE), 9, Visibility.NEWEST))
        .usingRecursiveComparison()
        .isEqualTo(page("", 9));
  }

  /** Every kind of write comes between the reader's look-ups, also while it corrects the page. */
  @ParameterizedTest
  @EnumSource(Visibility.class)
  void pageShowsOneMomentWhateverIsWrittenWhileItIsRead(Visibility shown) {
    SplittableRandom random = new SplittableRandom(6);
    List<UnconfirmedBatch> pending = new ArrayList<>();
    Key prefix = Key.of("k1");
    Key after = Key.of("k11");
    for (int round = 0; round < 2_000; round++) {
      int limit = random.nextInt(1, 9);
      KeyPage page =
          Objects.requireNonNull(
              KeyPage.readAtomically(
                  store,
                  new KeyRange(prefix, after),
                  limit,
                  key -> {
                    Entry entry = shown.read(store, key);
                    writeAtRandom(random, pending);
                    return entry;
                  }));
      Key next = page.next();
      assertThat(page.items())
          .hasSizeLessThanOrEqualTo(limit)
          .map(KeyPageTest::describe)
          .as("round %d", round)
          .isEqualTo(
              KeyPage.of(store, new KeyRange(prefix, after), 100, shown).items().stream()
                  .filter(item -> next == null || item.key().compareTo(next) <= 0)
                  .map(KeyPageTest::describe)
                  .toList());
      writeAtRandom(random, pending);
    }
  }

  private static String describe(KeyPage.Item item) {
    return item.key() + " " + item.entry().revision();
  }

  private void writeAtRandom(SplittableRandom random, List<UnconfirmedBatch> pending) {
    int number = random.nextInt(25);
    Mutation first = mutation("k" + number, random.nextInt(3) > 0 ? "v" : null, 1, ++version);
    List<Mutation> batch = List.of(first, mutation("k" + (number + 3), "v", 1, ++version));
    Entry held = store.newest(first.key());
    switch (random.nextInt(pending.isEmpty() ? 4 : 6)) {
      case 0 -> store.apply(first);
      case 1 -> store.applyBatch(batch);
      case 2 -> store.remove(first.key(), 1, held == null ? 0 : held.version());
      case 3 -> pending.add(store.putUnconfirmed(batch));
      case 4 -> store.confirmBatch(pending.remove(0));
      default -> pending.remove(0).mutations().forEach(store::confirm);
    }
  }

  @Test
  void readerGivesUpWhenItHasMissedChanges() {
    put("a");
    KeyPage page =
        KeyPage.readAtomically(
            store,
            new KeyRange(Key.of("a"), NONE),
            9,
            key -> {
              put("ab");
              for (int i = 0; i < ChangedKeys.CAPACITY; i++) {
                put("other");
              }
              return store.newest(key);
            });
    assertThat(page).isNull();
  }

  @Test
  void noPageIsCompleteBeforeTheKeysOfABatchAreRecorded() {
    store.changes().beginBatch();
    assertThat(KeyPage.readAtomically(store, new KeyRange(NONE, NONE), 9, Visibility.NEWEST))
        .isNull();
  }

  /** Each write has two keys, one at the beginning of the page and one at its end. */
  @Test
  void atomicPageContainsABatchCompletelyOrNotAtAll() throws InterruptedException {
    AtomicBoolean done = new AtomicBoolean();
    Thread writer = new Thread(() -> writePairs(done), "writer");
    writer.start();
    int seen = 0;
    try {
      while (seen < 2_000) {
        for (Visibility shown : Visibility.values()) {
          KeyPage page = KeyPage.readAtomically(store, new KeyRange(NONE, NONE), 2 * PAIRS, shown);
          if (page != null) {
            seen++;
            assertThat(halves(page, "a")).isEqualTo(halves(page, "z"));
          }
        }
      }
    } finally {
      done.set(true);
      writer.join();
    }
  }

  /** The keys with this prefix, each with the number of the write that it is from. */
  private static List<String> halves(KeyPage page, String prefix) {
    return page.items().stream()
        .filter(item -> item.key().toString().startsWith(prefix))
        .map(item -> item.key().toString().substring(1) + " " + (item.entry().version() + 1) / 2)
        .toList();
  }

  private void writePairs(AtomicBoolean done) {
    SplittableRandom random = new SplittableRandom(5);
    while (!done.get()) {
      int pair = random.nextInt(PAIRS);
      String value = random.nextInt(3) > 0 ? "v" : null;
      List<Mutation> write =
          List.of(
              mutation("a" + pair, value, 1, ++version), mutation("z" + pair, value, 1, ++version));
      UnconfirmedBatch batch = store.putUnconfirmed(write);
      if (random.nextInt(3) > 0) {
        store.confirmBatch(batch);
      }
    }
  }

  /** Adds, deletes and removes keys between the others, and overwrites the others. */
  private void churn(AtomicBoolean done) {
    SplittableRandom random = new SplittableRandom(4);
    while (!done.get()) {
      int number = random.nextInt(3000);
      String key = "key" + number;
      if (number % 3 == 0) {
        store.apply(mutation(key, "again", 1, ++version));
      } else if (random.nextBoolean()) {
        store.apply(mutation(key, "v", 1, ++version));
      } else {
        store.apply(mutation(key, null, 1, ++version));
        store.remove(Key.of(key), 1, version);
      }
      store.apply(mutation("never" + number, null, 1, ++version));
    }
  }

  private List<KeyPage.Item> walk(String prefix, Key after, int limit, Visibility shown) {
    List<KeyPage.Item> all = new ArrayList<>();
    Key next = after;
    while (next != null) {
      KeyPage page = KeyPage.of(store, new KeyRange(Key.of(prefix), next), limit, shown);
      assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
      all.addAll(page.items());
      next = page.next();
    }
    return all;
  }

  private KeyPage page(String prefix, int limit) {
    return KeyPage.of(store, new KeyRange(Key.of(prefix), NONE), limit, Visibility.NEWEST);
  }

  private List<String> shown(Visibility shown) {
    return KeyPage.of(store, new KeyRange(NONE, NONE), 100, shown).items().stream()
        .map(KeyPageTest::describe)
        .toList();
  }

  private void put(String... keys) {
    for (String key : keys) {
      store.apply(mutation(key, "v", 1, ++version));
    }
  }

  private List<Key> indexed() {
    List<Key> keys = new ArrayList<>();
    store.walk(NONE, keys::add);
    return keys;
  }

  private Set<Key> held() {
    Set<Key> keys = new TreeSet<>();
    store.entries().forEach(entry -> keys.add(entry.getKey()));
    return keys;
  }

  private static String key(SplittableRandom random) {
    StringBuilder key = new StringBuilder();
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      key.append(PARTS.get(random.nextInt(PARTS.size())));
    }
    return key.toString();
  }
}
