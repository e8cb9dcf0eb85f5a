package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SlotMapTest {

  private static final int KEYS = 50_000;

  @Test
  void iterationVisitsEachKeyOnceAndKeepsNeighboursTogether() {
    SlotMap slots = new SlotMap();
    IntStream.range(0, KEYS).forEach(i -> slots.add(new Slot(Key.of("key" + i))));

    List<Key> visited = new ArrayList<>();
    slots.iterator(Slot::key).forEachRemaining(visited::add);

    assertThat(visited).hasSize(KEYS).doesNotHaveDuplicates();
    long nearTheirPredecessor =
        IntStream.range(1, KEYS)
            .filter(i -> Math.abs(number(visited.get(i)) - number(visited.get(i - 1))) < 10)
            .count();
    assertThat(nearTheirPredecessor).isGreaterThan(KEYS / 4);
  }

  private static int number(Key key) {
    return Integer.parseInt(key.toString().substring("key".length()));
  }
}
