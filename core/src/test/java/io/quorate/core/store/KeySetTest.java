package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeySetTest {

  /** "Aa" and "BB" have the same hash code, so the first 64 keys all collide. */
  private static String name(int number) {
    String bits = Integer.toBinaryString(64 + number);
    return number < 64 ? bits.replace("0", "Aa").replace("1", "BB") : "key" + number;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 64, 1000})
  void behavesLikeAHashSet(int stored) {
    Random random = new Random(stored);
    Store store = new Store(HeapRegions.NONE);
    Set<Key> expected = new HashSet<>();
    for (int number = 0; number < stored; number++) {
      store.apply(Writes.mutation(name(number), "value", 1, number + 1));
      expected.add(Key.of(name(number)));
    }
    KeySet set = store.keysThrough(stored);

    for (int step = 0; step < 500; step++) {
      Key key = Key.of(name(random.nextInt(stored + 10)));
      switch (random.nextInt(3)) {
        case 0 -> {
          set.add(key);
          expected.add(key);
        }
        case 1 -> {
          set.remove(key);
          expected.remove(key);
        }
        default -> {
          Iterator<Key> keys = set.iterator();
          if (keys.hasNext()) {
            assertThat(expected.remove(keys.next())).isTrue();
            keys.remove();
          }
        }
      }
      List<Key> actual = new ArrayList<>();
      set.forEach(actual::add);
      assertThat(actual.size()).isEqualTo(expected.size());
      assertThat(expected.equals(new HashSet<>(actual))).as("after step %d", step).isTrue();
    }
  }
}
