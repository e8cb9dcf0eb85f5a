package io.quorate.core;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Entry;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.core.store.StoreCopy;
import io.quorate.core.store.UnconfirmedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A batch becomes visible atomically to every reading thread. */
final class BatchVisibilityTest {

  private static final int ROUNDS = 20_000;
  private static final Key FIRST = Key.of("a");
  private static final Key LAST = Key.of("b");

  private final Store store = new Store(HeapRegions.NONE);

  @Test
  void batchAppliesOnlyWhereItIsNewer() {
    store.apply(mutation("b", "newer", 1, 9));
    List<Mutation> newer = store.applyBatch(write(3, "x"));
    assertThat(newer).extracting(Mutation::version).containsExactly(3L);
    assertThat(version(store.newest(FIRST))).isEqualTo(3);
    assertThat(version(store.newest(LAST))).isEqualTo(9);
    assertThat(store.keys()).isEqualTo(2);
  }

  @Test
  void confirmedBatchDoesNotReplaceNewerConfirmedValues() {
    List<Mutation> both = write(1, "x");
    Mutation newer = mutation("b", "newer", 1, 3);
    UnconfirmedBatch batch = store.putUnconfirmed(both);
    store.putUnconfirmed(newer);
    assertThat(store.confirmed(FIRST)).isNull();
    store.confirm(newer);
    store.confirmBatch(batch);
    assertThat(version(store.confirmed(FIRST))).isEqualTo(1);
    assertThat(version(store.confirmed(LAST))).isEqualTo(3);
  }

  @Test
  void unconfirmedBatchKeepsConfirmedValuesReadable() {
    Mutation before = mutation("a", "before", 1, 1);
    store.putUnconfirmed(before);
    store.confirm(before);
    store.putUnconfirmed(write(2, "x"));
    assertThat(version(store.confirmed(FIRST))).isEqualTo(1);
    assertThat(store.confirmed(LAST)).isNull();
    assertThat(version(store.newest(LAST))).isEqualTo(3);
  }

  @Test
  void batchDeletesAllItsKeys() {
    store.applyBatch(write(1, "x"));
    store.applyBatch(write(3, null));
    assertThat(store.keys()).isZero();
    assertThat(store.tombstones()).isEqualTo(2);
    assertThat(store.sizeBytes()).isEqualTo(2 * store.growthBytes(Key.of("c"), 0, false));
  }

  @Test
  void leadersNewestValuesNeverShowHalfABatch() {
    assertNoPartialBatchIsVisible(store::newest, this::putAndConfirm);
  }

  @Test
  void leadersConfirmedValuesNeverShowHalfABatch() {
    assertNoPartialBatchIsVisible(store::confirmed, this::putAndConfirm);
  }

  @Test
  void followersValuesNeverShowHalfABatch() {
    assertNoPartialBatchIsVisible(store::newest, store::applyBatch);
  }

  private void putAndConfirm(List<Mutation> write) {
    store.confirmBatch(store.putUnconfirmed(write));
  }

  /**
   * Each batch sets the first key first. A reader that sees a batch there must see the same or a
   * later batch at the last key.
   */
  private void assertNoPartialBatchIsVisible(
      Function<Key, @Nullable Entry> reading, Consumer<List<Mutation>> writing) {
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<List<String>> reader =
        CompletableFuture.supplyAsync(
            () -> {
              List<String> halves = new ArrayList<>();
              while (!done.get()) {
                long first = version(reading.apply(FIRST));
                long last = version(reading.apply(LAST));
                if (last < first + 1 && first > 0) {
                  halves.add(first + " and then " + last);
                }
              }
              return halves;
            });
    for (int round = 0; round < ROUNDS; round++) {
      writing.accept(write(1 + 2L * round, "x"));
    }
    done.set(true);
    assertThat(reader.join()).isEmpty();
  }

  @Test
  void onlyBatchesAdvanceTheStoresMoment() {
    long before = store.generation();
    store.putUnconfirmed(mutation("c", "x", 1, 1));
    assertThat(store.generation()).isEqualTo(before);
    store.putUnconfirmed(write(2, "x"));
    assertThat(store.generation()).isGreaterThan(before);
  }

  @Test
  void copyKeepsValuesThatALaterBatchReplaced() {
    store.applyBatch(write(1, "before"));
    StoreCopy copy = store.copy(1 << 20);
    store.applyBatch(write(3, "after"));
    List<Long> copied = new ArrayList<>();
    copy.forEachRemaining(mutation -> copied.add(mutation.version()));
    assertThat(copied).containsExactlyInAnyOrder(1L, 2L);
  }

  private static long version(@Nullable Entry entry) {
    return entry == null ? 0 : entry.version();
  }

  private static List<Mutation> write(long version, @Nullable String value) {
    return List.of(mutation("a", value, 1, version), mutation("b", value, 1, version + 1));
  }
}
