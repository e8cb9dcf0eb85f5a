package io.quorate.core.store;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TombstonesTest {

  private static final long EPOCH = 2;

  private final Store store = new Store(HeapRegions.NONE);
  private final Tombstones tombstones = store.tombstoneList();

  private void delete(String key, long version) {
    store.apply(mutation(key, null, EPOCH, version));
  }

  private int collectThrough(long floor, long epoch) {
    return tombstones.collectThrough(floor, epoch, 100, store);
  }

  @Test
  void tombstoneIsCollectedOnceTheFloorReachesIt() {
    delete("a", 3);
    delete("b", 5);
    assertThat(collectThrough(2, EPOCH)).isZero();
    assertThat(collectThrough(3, EPOCH)).isOne();
    assertThat(store.newest(Key.of("a"))).isNull();
    assertThat(store.tombstones()).isOne();
    assertThat(tombstones.size()).isOne();
  }

  @Test
  void keyPutAgainHasNoTombstone() {
    delete("a", 3);
    store.apply(mutation("a", "back", EPOCH, 4));
    assertThat(tombstones.size()).isZero();
    assertThat(tombstones.oldest()).isNull();
    assertThat(collectThrough(10, EPOCH)).isZero();
    assertThat(store.keys()).isOne();
  }

  @Test
  void batchThatRepeatsAKeyLeavesOnlyTheLastTombstone() {
    store.applyBatch(List.of(mutation("a", null, EPOCH, 3), mutation("a", null, EPOCH, 4)));
    delete("b", 5);
    assertThat(tombstones.size()).isEqualTo(2);
    assertThat(collectThrough(5, EPOCH)).isEqualTo(2);
    assertThat(store.tombstones()).isZero();
  }

  @Test
  void tombstoneWaitsBehindANewerOneAddedEarlier() {
    delete("late", 9);
    delete("early", 2);
    assertThat(collectThrough(5, EPOCH)).isZero();
    assertThat(collectThrough(9, EPOCH)).isEqualTo(2);
    assertThat(tombstones.oldest()).isNull();
  }

  @Test
  void sortedTombstonesDoNotWaitForNewerOnes() {
    delete("late", 9);
    delete("early", 2);
    tombstones.sort();
    assertThat(collectThrough(5, EPOCH)).isOne();
    assertThat(tombstones.size()).isOne();
  }

  @Test
  void floorOfAnEarlierEpochCollectsNoTombstone() {
    delete("a", 3);
    assertThat(collectThrough(10, EPOCH - 1)).isZero();
    assertThat(collectThrough(10, EPOCH + 1)).isOne();
  }

  @Test
  void tombstonesAreCollectedInBoundedParts() {
    for (int version = 1; version <= 5; version++) {
      delete("key" + version, version);
    }
    assertThat(tombstones.collectThrough(5, EPOCH, 3, store)).isEqualTo(3);
    assertThat(tombstones.collectThrough(5, EPOCH, 3, store)).isEqualTo(2);
    assertThat(store.tombstones()).isZero();
  }

  @Test
  void tombstoneNamesItsKeyWithoutTheValueThatItReplaced() {
    store.apply(mutation("a", "value", EPOCH, 1));
    delete("a", 2);
    Entry.Tombstone oldest = tombstones.oldest();
    assertThat(oldest == null ? null : oldest.key()).isEqualTo(Key.of("a"));
  }
}
