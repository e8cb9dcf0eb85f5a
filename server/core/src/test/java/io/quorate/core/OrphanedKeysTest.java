package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.core.store.Store;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keys that a leader finds without their lease, which few seeds of the simulator produce. */
final class OrphanedKeysTest {

  @Test
  void newLeaderDeletesKeysWithoutALease() {
    Node node = Cores.leader(List.of(), 1, new TestLimits().make(), new NoOpOutbox());
    Store store = node.store();
    store.put(new Mutation(Key.of("alive"), new byte[0], 0, 0, Attributes.expiring(0, 1_000)));
    store.put(new Mutation(Key.of("plain"), new byte[0], 0, 0));
    for (String lease : List.of("alive", "gone", "plain")) {
      store.put(
          new Mutation(
              Key.of("of/" + lease), new byte[0], 0, 0, Attributes.leased(0, Key.of(lease))));
    }
    node.tick(0);
    KeyPage page =
        KeyPage.of(store, new KeyRange(Key.of(""), Key.of("")), 10, KeyPage.Visibility.CONFIRMED);
    assertThat(page.items())
        .extracting(item -> item.key().toString())
        .containsExactly("alive", "of/alive", "plain");
  }
}
