package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MarkedKeysTest {
  private final Store store = new Store(HeapRegions.NONE);

  private static Key key(int number) {
    return Key.of("key" + number);
  }

  /** Each key's version is its number. */
  private void put(int number) {
    store.apply(Writes.mutation("key" + number, "value", 1, number));
  }

  private static List<Key> drain(MarkedKeys set) {
    List<Key> keys = new ArrayList<>();
    for (Key key = set.poll(); key != null; key = set.poll()) {
      keys.add(key);
    }
    return keys;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 64, 1000})
  void behavesLikeAHashSetWhileTheStoreChanges(int stored) {
    Random random = new Random(stored);
    IntStream.rangeClosed(1, stored + 5).forEach(this::put);
    Set<Key> expected = new HashSet<>();
    IntStream.rangeClosed(1, stored).forEach(number -> expected.add(key(number)));
    MarkedKeys set = store.keysThrough(stored);

    for (int step = 0; step < 500; step++) {
      int number = 1 + random.nextInt(stored + 10);
      switch (random.nextInt(5)) {
        case 0 -> {
          set.add(key(number));
          expected.add(key(number));
        }
        case 1 -> {
          set.remove(key(number));
          expected.remove(key(number));
        }
        case 2 -> put(number);
        case 3 -> {
          if (!expected.contains(key(number))) {
            store.remove(key(number), 1, number);
          }
        }
        default -> {
          Key polled = set.poll();
          assertThat(polled == null ? expected.isEmpty() : expected.remove(polled))
              .as("%s in step %d", polled, step)
              .isTrue();
        }
      }
    }

    assertThat(drain(set)).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void aLaterSetDoesNotInheritTheMarksOfAnAbandonedOne() {
    IntStream.rangeClosed(1, 5).forEach(this::put);
    store.keysThrough(5).remove(key(1));

    assertThat(drain(store.keysThrough(2))).containsExactly(key(1), key(2));
  }

  @Test
  void aKeyThatLeftTheStoreAndTheSetDoesNotComeBackWithANewValue() {
    IntStream.rangeClosed(1, 3).forEach(this::put);
    MarkedKeys set = store.keysThrough(3);
    assertThat(set.poll()).isEqualTo(key(1));

    store.remove(key(2), 1, 2);
    set.remove(key(2));
    put(2);

    assertThat(drain(set)).containsExactly(key(3));
  }

  @Test
  void aKeyStaysInTheSetWhenItIsOverwritten() {
    put(1);
    MarkedKeys set = store.keysThrough(1);

    store.apply(Writes.mutation("key1", "a longer value", 1, 2));

    assertThat(drain(set)).containsExactly(key(1));
  }
}
