package io.quorate.core.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KeyIndexTest {

  /** More than two levels of full nodes hold, so that branches split and merge, too. */
  private static final int KEYS_OF_THREE_LEVELS = IndexNode.CAPACITY * IndexNode.CAPACITY * 5 / 4;

  private static final Key FIRST = Key.of("");
  private static final Key ABOVE_ALL = new Key(repeat(0xff, Key.MAX_BYTES + 1));

  /** Kinds of keys that the fragments of a node tell apart badly or not at all. */
  enum Shape {
    /** Many are prefixes of others. They need not be valid UTF-8. */
    SHORT,
    /** Keys that differ only in how many zeros they end with have the same fragment. */
    ZEROS,
    LONG_PREFIX,
    /** The prefixes of neighbouring nodes differ in length, and so do their fragments. */
    MIXED_PREFIXES,
    /** Each key follows all earlier ones, as in a snapshot. */
    ASCENDING;

    Key key(SplittableRandom random, int step) {
      return new Key(
          switch (this) {
            case SHORT -> bytes(random, 8, 0, 1, 'a', 'b', 0x7f, 0x80, 0xc3, 0xff);
            case ZEROS -> bytes(random, 60, 0, 0, 0, 0, 0, 0, 0, 1);
            case LONG_PREFIX -> join(repeat('p', 400), bytes(random, 12, 0, 'a', 'p', 0xff));
            case MIXED_PREFIXES ->
                join(repeat('m', 7 * random.nextInt(6)), bytes(random, 10, 0, 'a', 'm', 'z'));
            case ASCENDING -> Key.of("user/" + (1_000_000 + step)).bytes();
          });
    }
  }

  private final KeyIndex index = new KeyIndex();
  private final TreeMap<Key, Slot> model = new TreeMap<>();

  @ParameterizedTest
  @EnumSource
  void indexMatchesATreeMapWhileItGrowsShrinksAndGrowsAgain(Shape shape) {
    SplittableRandom random = new SplittableRandom(shape.name().hashCode());
    int step = 0;
    for (int target : List.of(KEYS_OF_THREE_LEVELS, 3, 2_000, 0)) {
      while (model.size() != target) {
        boolean towardsTarget = random.nextInt(10) < 9;
        if (towardsTarget == (model.size() < target)) {
          add(shape.key(random, step));
        } else {
          removeNear(shape.key(random, random.nextInt(step + 1)));
        }
        if (++step % 4_000 == 0 || model.size() == target) {
          assertMatchesModel(shape, random, step);
        }
      }
    }
  }

  private void assertMatchesModel(Shape shape, SplittableRandom random, int step) {
    List<Slot> slots = new ArrayList<>();
    index.iterator(slot -> slot).forEachRemaining(slots::add);
    assertThat(slots).as("step %s", step).isEqualTo(List.copyOf(model.values()));
    assertThat(downFrom(ABOVE_ALL, Integer.MAX_VALUE))
        .as("step %s", step)
        .isEqualTo(List.copyOf(model.descendingKeySet()));
    List<Key> sorted = List.copyOf(model.keySet());
    for (int query = 0; query < 50; query++) {
      Key from = shape.key(random, random.nextInt(step + 1));
      Key below = shape.key(random, random.nextInt(step + 1));
      assertThat(upFrom(from, 200))
          .as("step %s, from %s", step, from)
          .isEqualTo(model.navigableKeySet().tailSet(from).stream().limit(200).toList());
      assertThat(downFrom(below, 200))
          .as("step %s, below %s", step, below)
          .isEqualTo(model.descendingKeySet().tailSet(below, false).stream().limit(200).toList());
      assertThat(index.count(from, below))
          .as("step %s, from %s below %s", step, from, below)
          .isEqualTo(Math.max(0, rank(sorted, below) - rank(sorted, from)));
    }
  }

  private static int rank(List<Key> sorted, Key key) {
    int at = Collections.binarySearch(sorted, key);
    return at < 0 ? -at - 1 : at;
  }

  @ParameterizedTest
  @EnumSource(names = {"SHORT", "MIXED_PREFIXES"})
  void readersOfOtherThreadsFindEachLastingKeyOnceAndInOrder(Shape shape) {
    SplittableRandom random = new SplittableRandom(1);
    IntStream.range(0, 2_000).forEach(step -> add(shape.key(random, step)));
    Set<Key> lasting = Set.copyOf(model.keySet());
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(
            () -> {
              for (int round = 0; round < 100; round++) {
                List<Key> iterated = new ArrayList<>();
                index.iterator(Slot::key).forEachRemaining(iterated::add);
                List<Key> descending = downFrom(ABOVE_ALL, Integer.MAX_VALUE);
                Collections.reverse(descending);
                for (List<Key> keys : List.of(iterated, all(), descending)) {
                  assertThat(keys).isEqualTo(List.copyOf(new TreeSet<>(keys)));
                  assertThat(new HashSet<>(keys).containsAll(lasting)).isTrue();
                }
              }
            });

    while (!reader.isDone()) {
      IntStream.range(0, 3_000).forEach(step -> add(shape.key(random, step)));
      model.keySet().stream().filter(key -> !lasting.contains(key)).toList().forEach(this::remove);
    }

    reader.join();
  }

  @Test
  void iteratorEndsAlthoughKeysAreAddedAheadOfIt() {
    IntStream.range(0, 1000).forEach(i -> add(Key.of("key" + i)));
    List<Key> before = all();
    List<Key> seen = new ArrayList<>();

    for (Iterator<Key> keys = index.iterator(Slot::key); keys.hasNext() && seen.size() < 2000; ) {
      seen.add(keys.next());
      add(Key.of("later" + seen.size()));
    }

    assertThat(seen).isEqualTo(before);
  }

  @Test
  void iteratorKeepsTheKeysThatTakeTheNumbersOfRemovedOnes() {
    List<Key> keys =
        new ArrayList<>(IntStream.range(0, 5000).mapToObj(i -> Key.of("k" + i)).toList());
    Collections.shuffle(keys, new Random(1));
    keys.forEach(this::add);
    Iterator<Key> doomed = keys.subList(0, 2500).iterator();
    Set<Key> seen = new HashSet<>();

    for (Iterator<Key> reader = index.iterator(Slot::key); reader.hasNext(); ) {
      assertThat(seen.add(reader.next())).isTrue();
      if (doomed.hasNext()) {
        remove(doomed.next());
      }
    }

    assertThat(seen.containsAll(keys.subList(2500, 5000))).isTrue();
  }

  @Test
  void walkVisitsEachLastingKeyOnceWhileLeavesSplitAndMerge() {
    IntStream.range(0, 1000).forEach(i -> add(Key.of("key" + i)));
    List<Key> before = all();
    List<Key> seen = new ArrayList<>();
    index.walk(
        FIRST,
        key -> {
          seen.add(key);
          remove(key);
          add(Key.of("earlier " + key));
          return true;
        });
    assertThat(seen).isEqualTo(before);
    assertThat(all()).hasSize(1000).doesNotContainAnyElementsOf(before);
  }

  private void add(Key key) {
    Slot slot = new Slot(key);
    if (model.putIfAbsent(key, slot) == null) {
      index.add(slot);
    }
  }

  private void remove(Key key) {
    index.remove(requireNonNull(model.remove(key)));
  }

  private void removeNear(Key key) {
    Map.Entry<Key, Slot> next = model.ceilingEntry(key);
    if (!model.isEmpty()) {
      remove(next == null ? model.firstKey() : next.getKey());
    }
  }

  private List<Key> all() {
    return upFrom(FIRST, Integer.MAX_VALUE);
  }

  private List<Key> upFrom(Key from, int limit) {
    List<Key> keys = new ArrayList<>();
    index.walk(from, key -> keys.add(key) && keys.size() < limit);
    return keys;
  }

  private List<Key> downFrom(Key below, int limit) {
    List<Key> keys = new ArrayList<>();
    index.walkDown(below, key -> keys.add(key) && keys.size() < limit);
    return keys;
  }

  private static byte[] bytes(SplittableRandom random, int maxLength, int... alphabet) {
    byte[] bytes = new byte[random.nextInt(1, maxLength + 1)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) alphabet[random.nextInt(alphabet.length)];
    }
    return bytes;
  }

  private static byte[] repeat(int value, int count) {
    byte[] bytes = new byte[count];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }

  private static byte[] join(byte[] first, byte[] second) {
    byte[] joined = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, joined, first.length, second.length);
    return joined;
  }
}
