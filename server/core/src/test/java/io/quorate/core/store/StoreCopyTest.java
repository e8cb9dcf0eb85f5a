package io.quorate.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StoreCopyTest {

  private static final long NO_LIMIT = Long.MAX_VALUE;
  private static final int KEYS = 3_000;

  private final Store store = new Store(HeapRegions.NONE);
  private final ExecutorService readers = Executors.newSingleThreadExecutor();

  /** The newest mutation's version. */
  private long version;

  @AfterEach
  void stop() {
    readers.shutdownNow();
  }

  @Test
  void copyShowsTheStateAtItsStartWhileWritesContinue() throws Exception {
    long seed = System.nanoTime();
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < 30; round++) {
      for (int write = 0; write < KEYS; write++) {
        writeOne(random);
      }
      Map<Key, String> held = held(store);
      StoreCopy copy = store.copy(NO_LIMIT);
      Future<Map<Key, String>> read = readers.submit(() -> contents(copy));
      long written = 0;
      while (!read.isDone() || written < KEYS) {
        writeOne(random);
        written++;
      }
      store.releaseCopy(copy);
      assertThat(read.get(10, TimeUnit.SECONDS))
          .as("seed %d, round %d", seed, round)
          .isEqualTo(held);
    }
  }

  @Test
  void copyReadAfterEveryKeyChangedShowsNoChange() {
    for (int key = 0; key < KEYS; key++) {
      put(key);
    }
    Map<Key, String> held = held(store);
    StoreCopy copy = store.copy(NO_LIMIT);
    for (int key = 0; key < 2 * KEYS; key++) {
      if (key % 2 == 0) {
        put(key);
      } else {
        remove(key);
      }
    }
    assertThat(contents(copy)).isEqualTo(held);
  }

  @Test
  void copyOmitsKeysCreatedAfterItsStart() {
    StoreCopy copy = store.copy(NO_LIMIT);
    put(1);
    remove(1);
    put(2);
    assertThat(copy.hasNext()).isFalse();
  }

  @Test
  void copyShowsTheOriginalValueOfARecreatedKey() {
    put(1);
    Map<Key, String> held = held(store);
    StoreCopy copy = store.copy(NO_LIMIT);
    remove(1);
    put(1);
    assertThat(contents(copy)).isEqualTo(held);
  }

  /** Checks the comparison that the other tests rely on: without a copy, later writes show. */
  @Test
  void storeReadWithoutACopyShowsLaterWrites() {
    put(1);
    Map<Key, String> held = held(store);
    put(1);
    assertThat(held(store)).isNotEqualTo(held);
  }

  @Test
  void tooManyChangesEndTheCopyAndNotTheWrites() {
    for (int key = 0; key < 100; key++) {
      put(key);
    }
    StoreCopy copy = store.copy(5_000);
    put(0);
    assertThat(copy.hasOverflowed()).isFalse();
    for (int key = 0; key < 100; key++) {
      put(key);
    }
    assertThat(copy.hasOverflowed()).isTrue();
    assertThat(store.keys()).isEqualTo(100);
  }

  @Test
  void overfullCopyKeepsNoFurtherChanges() {
    StoreCopy copy = store.copy(5_000);
    for (int key = 0; key < KEYS; key++) {
      put(key);
    }
    assertThat(copy.hasOverflowed()).isTrue();
    assertThat(copy.keptBytes()).isLessThan(6_000);
  }

  @Test
  void repeatedlyChangedKeyIsKeptOnce() {
    put(1);
    StoreCopy copy = store.copy(1_000);
    for (int write = 0; write < 1_000; write++) {
      put(1);
    }
    assertThat(copy.hasOverflowed()).isFalse();
  }

  @Test
  void endedCopyKeepsNoFurtherChanges() {
    StoreCopy copy = store.copy(0);
    store.releaseCopy(copy);
    put(1);
    assertThat(copy.hasOverflowed()).isFalse();
  }

  @Test
  void eachCopyShowsTheStateAtItsOwnStart() {
    put(1);
    Map<Key, String> first = held(store);
    StoreCopy one = store.copy(NO_LIMIT);
    put(1);
    put(2);
    Map<Key, String> second = held(store);
    StoreCopy other = store.copy(NO_LIMIT);
    remove(1);
    remove(2);
    assertThat(contents(one)).isEqualTo(first);
    assertThat(contents(other)).isEqualTo(second);
  }

  private static Key key(int number) {
    return Key.of("key-" + number);
  }

  /** A put, a delete, or the removal of the key as when its tombstone is collected. */
  private void writeOne(SplittableRandom random) {
    int key = random.nextInt(2 * KEYS);
    switch (random.nextInt(4)) {
      case 0, 1 -> put(key);
      case 2 -> store.apply(new Mutation(key(key), null, 1, ++version));
      default -> remove(key);
    }
  }

  private void put(int key) {
    version++;
    store.apply(Writes.mutation("key-" + key, "value of " + version, 1, version));
  }

  private void remove(int key) {
    Entry held = store.newest(key(key));
    if (held != null) {
      store.remove(key(key), held.epoch(), held.version());
    }
  }

  private static Map<Key, String> held(Store store) {
    Map<Key, String> held = new HashMap<>();
    for (Map.Entry<Key, Entry> each : store.entries()) {
      held.put(each.getKey(), described(each.getValue().toMutation(each.getKey())));
    }
    return held;
  }

  /** A copy may return a key twice, but then with the same entry. */
  private static Map<Key, String> contents(StoreCopy copy) {
    Map<Key, String> contents = new HashMap<>();
    while (copy.hasNext()) {
      Mutation mutation = copy.next();
      String before = contents.put(mutation.key(), described(mutation));
      assertThat(before).isIn(null, described(mutation));
    }
    return contents;
  }

  private static String described(Mutation mutation) {
    byte[] value = mutation.value();
    return mutation.revision() + (value == null ? " deleted" : " " + new String(value, UTF_8));
  }

  @Test
  void stalledCopyOverflowsFirstAndFreesItsEntries() {
    put(1);
    StoreCopy reading = store.copy(NO_LIMIT);
    StoreCopy stalled = store.copy(NO_LIMIT);
    reading.next();
    put(1);

    store.limitCopies(store.copiedBytes());
    assertThat(stalled.hasOverflowed()).isFalse();
    store.limitCopies(store.copiedBytes() - 1);

    assertThat(stalled.hasOverflowed()).isTrue();
    assertThat(reading.hasOverflowed()).isFalse();
    assertThat(store.copiedBytes()).isEqualTo(reading.keptBytes());
  }
}
