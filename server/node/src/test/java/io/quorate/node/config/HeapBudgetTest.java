package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.HeapRegions;
import org.junit.jupiter.api.Test;

final class HeapBudgetTest {

  private static final int MIB = 1 << 20;
  private static final int LARGEST = 16 * MIB;

  private final HeapBudget small = new HeapBudget(64L * MIB, HeapRegions.NONE);
  private final HeapBudget usual = new HeapBudget(200L * MIB, HeapRegions.NONE);

  @Test
  void valueLimitIsLoweredOnlyForASmallHeap() {
    assertThat(usual.valueBytes(LARGEST)).isEqualTo(LARGEST);
    assertThat(usual.valueWarning(LARGEST)).isEmpty();
    assertThat(small.valueBytes(LARGEST)).isEqualTo(64 * MIB / 10);
    assertThat(small.valueWarning(LARGEST).orElse(""))
        .contains("MAX_VALUE_BYTES is 16777216", "values to 6710886");
    assertThat(new HeapBudget(4L * MIB, HeapRegions.NONE).valueBytes(MIB))
        .as("the default always fits")
        .isEqualTo(MIB);
  }

  @Test
  void storeMayTakeHalfTheHeapWhenValuesAreSmall() {
    assertThat(usual.storeBytes(LARGEST)).isEqualTo(100L * MIB);
    assertThat(small.storeBytes(MIB)).isEqualTo(32L * MIB);
    assertThat(small.storeBytes(8 * MIB)).isEqualTo(24L * MIB);
  }

  @Test
  void regionsLowerTheLimitsOfASmallHeap() {
    HeapRegions regions = new HeapRegions(8 * MIB);
    assertThat(new HeapBudget(64L * MIB, regions).storeBytes(MIB)).isEqualTo(16L * MIB);
    assertThat(new HeapBudget(256L * MIB, regions).valueBytes(LARGEST)).isLessThan(8 * MIB);
    assertThat(new HeapBudget(360L * MIB, regions).storeBytes(LARGEST)).isEqualTo(102L * MIB);
    assertThat(new HeapBudget(512L * MIB, regions).valueBytes(LARGEST)).isEqualTo(LARGEST);
  }

  @Test
  void replicationBodyLimitFitsTheHeap() {
    assertThat(usual.replicationBytes(32 * MIB)).isEqualTo(32 * MIB);
    assertThat(small.replicationBytes(32 * MIB)).isEqualTo(64 * MIB / 10 + 2 * MIB);
  }

  @Test
  void regionsDoNotLowerTheReplicationBodyLimit() {
    HeapRegions regions = new HeapRegions(8 * MIB);
    assertThat(new HeapBudget(256L * MIB, regions).replicationBytes(32 * MIB)).isEqualTo(32 * MIB);
    assertThat(new HeapBudget(64L * MIB, regions).replicationBytes(32 * MIB))
        .isEqualTo(small.replicationBytes(32 * MIB));
  }

  @Test
  void tombstoneLimitGrowsWithTheHeapUpToAMillion() {
    assertThat(usual.tombstones()).isBetween(300_000, 350_000);
    assertThat(new HeapBudget(1L << 32, HeapRegions.NONE).tombstones()).isEqualTo(1_000_000);
  }
}
