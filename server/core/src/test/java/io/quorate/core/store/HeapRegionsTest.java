package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import org.junit.jupiter.api.Test;

final class HeapRegionsTest {

  private static final int MIB = 1 << 20;

  private final HeapRegions regions = new HeapRegions(8 * MIB);

  @Test
  void smallArraysAndHeapsWithoutRegionsWasteNothing() {
    assertThat(regions.footprint(100_000)).isEqualTo(100_000);
    assertThat(HeapRegions.NONE.footprint(5 * MIB)).isEqualTo(5 * MIB);
  }

  @Test
  void arraysShareTheRestOfTheirRegion() {
    assertThat(regions.footprint(MIB)).as("the header prevents an eighth").isEqualTo(8 * MIB / 7);
  }

  @Test
  void arrayAboveHalfARegionTakesWholeRegions() {
    assertThat(regions.footprint(4 * MIB)).isEqualTo(8 * MIB);
    assertThat(regions.footprint(16 * MIB)).isEqualTo(24 * MIB);
  }

  @Test
  void storeCountsTheFootprintUntilTheValueIsReplaced() {
    Store store = new Store(regions);
    store.put(new Mutation(Key.of("k"), new byte[0], 1, 1));
    long empty = store.sizeBytes();

    store.put(new Mutation(Key.of("k"), new byte[5 * MIB], 1, 2));
    assertThat(store.sizeBytes()).isEqualTo(empty + 8 * MIB);

    store.put(new Mutation(Key.of("k"), null, 1, 3));
    assertThat(store.sizeBytes()).isEqualTo(empty);
  }

  @Test
  void growthNeverExceedsItsUpperBound() {
    Store store = new Store(regions);
    for (int multiple = 0; multiple <= 64; multiple++) {
      for (int length = Math.max(0, multiple * MIB / 4 - 20);
          length <= multiple * MIB / 4;
          length++) {
        assertThat(store.growthBytes(Key.of("k"), length, true))
            .isLessThanOrEqualTo(Store.maxGrowthBytes(1, 1L + length));
      }
    }
  }
}
