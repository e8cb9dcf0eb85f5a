package io.quorate.core.store;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ConfirmedBatchTest {

  /** An entry that is not its own confirmed one keeps the replaced value on the heap. */
  @Test
  void confirmedBatchRetainsNoReplacedValue() {
    var store = new Store(HeapRegions.NONE);
    Mutation old = mutation("a", "old", 1, 1);
    store.putUnconfirmed(old);
    store.confirm(old);
    List<Mutation> batch = List.of(mutation("a", "new", 1, 2), mutation("b", "new", 1, 3));

    store.confirmBatch(store.putUnconfirmed(batch));

    assertThat(Objects.requireNonNull(store.newest(Key.of("a"))).isConfirmed()).isTrue();
  }

  @Test
  void batchIsConfirmedForAKeyThatHasLeftTheStoreAndComeBack() {
    var store = new Store(HeapRegions.NONE);
    UnconfirmedBatch batch =
        store.putUnconfirmed(List.of(mutation("a", "new", 1, 1), mutation("b", "new", 1, 2)));
    store.remove(Key.of("a"), 1, 1);
    store.putUnconfirmed(mutation("a", "newer", 1, 3));

    store.confirmBatch(batch);

    assertThat(Objects.requireNonNull(store.confirmed(Key.of("a"))).version()).isOne();
  }
}
