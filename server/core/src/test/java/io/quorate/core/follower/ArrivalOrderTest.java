package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.view.ArrivalCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ArrivalOrderTest {

  private final NodeState state = new NodeState(1 << 20);
  private final ArrivalOrder arrivals = new ArrivalOrder();

  private static Mutation put(String key, long version) {
    return new Mutation(Key.of(key), new byte[] {1}, 1, version);
  }

  private void arrive(Mutation mutation) {
    arrivals.record(List.of(mutation), state);
    state.apply(mutation);
  }

  @Test
  void lateWriteIsSkippedOnlyIfItsKeyHasANewerVersion() {
    arrive(put("a", 3));
    arrive(put("b", 1));
    arrive(put("a", 2));

    assertThat(arrivals.counts()).isEqualTo(new ArrivalCounts(3, 2, 1));
    assertThat(arrivals.overtakenKeys()).containsExactly(Key.of("a"));
  }

  @Test
  void duplicatesAreNotCounted() {
    arrive(put("a", 1));
    arrive(put("a", 2));
    arrive(put("a", 1));
    arrive(put("a", 2));

    assertThat(arrivals.counts()).isEqualTo(new ArrivalCounts(2, 0, 0));
    assertThat(arrivals.overtakenKeys()).isEmpty();
  }

  @Test
  void overtakenKeysAreThoseOnWhichAStoreWithoutVersionsDiffers() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    List<Mutation> writes =
        IntStream.rangeClosed(1, 300)
            .mapToObj(version -> put("k" + random.nextInt(60), version))
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(writes, random);
    Map<Key, Long> lastArrival = new HashMap<>();

    for (Mutation write : writes) {
      arrive(write);
      lastArrival.put(write.key(), write.version());

      List<Key> differing =
          lastArrival.keySet().stream()
              .filter(key -> !Objects.equals(lastArrival.get(key), heldVersion(key)))
              .toList();
      assertThat(arrivals.overtakenKeys())
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(differing);
    }
    assertThat(arrivals.overtakenKeys()).as("seed %d", seed).isNotEmpty();
  }

  private long heldVersion(Key key) {
    Entry held = Objects.requireNonNull(state.store().newest(key));
    return held.version();
  }

  @Test
  void overtakenKeysAreBounded() {
    for (int key = 0; key <= ArrivalOrder.MAX_KEYS; key++) {
      arrive(put("k" + key, 2L * key + 2));
      arrive(put("k" + key, 2L * key + 1));
    }

    assertThat(arrivals.counts().skipped()).isEqualTo(ArrivalOrder.MAX_KEYS + 1);
    assertThat(arrivals.overtakenKeys())
        .hasSize(ArrivalOrder.MAX_KEYS)
        .doesNotContain(Key.of("k0"));
  }
}
