package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SlotTest {
  private static final Key KEY = Key.of("key");
  private static final Entry.Epoch EPOCH = new Entry.Epoch(3);

  private final Slot slot = new Slot(KEY);
  private final SpareArrays spares = new SpareArrays(() -> Long.MAX_VALUE);

  private static Entry entry(int length, long version, Attributes attributes) {
    return Entry.of(filled(length, version), EPOCH, version, attributes);
  }

  private static byte[] filled(int length, long version) {
    byte[] value = new byte[length];
    Arrays.fill(value, (byte) version);
    return value;
  }

  @Test
  void slotReturnsWhatWasStoredLast() {
    int[] lengths = {0, 1, 9, 10, 100, Slot.MAX_PACKED_BYTES, Slot.MAX_PACKED_BYTES + 1};
    SplittableRandom random = new SplittableRandom(1);
    for (int step = 0; step < 2000; step++) {
      Attributes attributes =
          random.nextBoolean()
              ? Attributes.NONE
              : Attributes.expiring(random.nextInt(64), random.nextLong(1, Long.MAX_VALUE));
      Entry stored =
          entry(lengths[random.nextInt(lengths.length)], random.nextInt(1, 50), attributes);
      stored.setConfirmed(random.nextBoolean() ? stored : null);
      slot.store(stored, spares);
      Entry read = slot.read();
      assertThat(read.value()).isEqualTo(stored.value());
      assertThat(read.revision()).isEqualTo(stored.revision());
      assertThat(read.attributes()).isEqualTo(attributes);
      assertThat(read.isConfirmed()).isEqualTo(stored.isConfirmed());
      assertThat(slot.key()).isEqualTo(KEY);
      assertThat(slot).isEqualTo(new Slot(KEY)).hasSameHashCodeAs(new Slot(KEY));
    }
  }

  @Test
  void entryThatWasReadIsUnaffectedByALaterValueOfTheSameLength() {
    slot.store(entry(100, 1, Attributes.NONE), spares);
    Entry first = slot.read();
    slot.store(entry(100, 2, Attributes.NONE), spares);
    assertThat(first.value()).isEqualTo(filled(100, 1));
  }

  /** Versions also go back, as when a snapshot of another leadership is installed. */
  @Test
  void readerNeverSeesPartsOfTwoWrites() {
    slot.store(numbered(1), spares);
    CompletableFuture<Void> owner =
        CompletableFuture.runAsync(
            () -> {
              for (int write = 0; write < 500_000; write++) {
                slot.store(numbered(1 + write % 50), spares);
              }
            });
    do {
      Entry read = slot.read();
      Entry expected = numbered(read.version());
      assertThat(read.value()).isEqualTo(expected.value());
      assertThat(read.attributes()).isEqualTo(expected.attributes());
    } while (!owner.isDone());
    owner.join();
  }

  @Test
  void readerNeverSeesTheKeyOrValueOfASlotThatTookItsArray() {
    var other = new Slot(Key.of("KEY"));
    var wanted = new Slot(KEY);
    slot.store(entry(1, 1, Attributes.NONE), spares);
    CompletableFuture<Void> owner =
        CompletableFuture.runAsync(
            () -> {
              for (int version = 2; version < 500_000; version++) {
                slot.store(entry(2 - version % 2, version, Attributes.NONE), spares);
                other.store(entry(1 + version % 2, version + 100, Attributes.NONE), spares);
              }
            });
    boolean intact;
    do {
      Entry read = slot.read();
      intact =
          wanted.equals(slot)
              && slot.key().equals(KEY)
              && Arrays.equals(read.value(), filled(2 - (int) read.version() % 2, read.version()));
    } while (intact && !owner.isDone());
    owner.join();
    assertThat(intact).isTrue();
  }

  @Test
  void readerNeverSeesTheKeyOfASlotThatHadItsArrayDuringALargeValue() {
    var other = new Slot(Key.of("KEY"));
    CompletableFuture<Void> owner =
        CompletableFuture.runAsync(
            () -> {
              for (int version = 1; version < 200_000; version += 2) {
                for (Slot next : List.of(slot, other)) {
                  next.store(entry(1, version, Attributes.NONE), spares);
                  next.store(
                      entry(Slot.MAX_PACKED_BYTES + 1, version + 1, Attributes.NONE), spares);
                }
              }
            });
    boolean intact;
    do {
      intact = slot.key().equals(KEY);
    } while (intact && !owner.isDone());
    owner.join();
    assertThat(intact).isTrue();
  }

  @Test
  void spareArraysAreReusedWithinTheirShareOfTheStore() {
    var limited = new SpareArrays(() -> 64 * 200);
    byte[] first = new byte[100];
    limited.add(first);
    assertThat(limited.take(99)).hasSize(99);
    assertThat(limited.take(100)).isSameAs(first);
    limited.add(first);
    limited.add(new byte[101]);
    assertThat(limited.take(100)).isNotSameAs(first);
  }

  /** All these entries take an array of the same length. */
  private static Entry numbered(long version) {
    return version % 3 == 0
        ? entry(1000, version, Attributes.expiring(1, version))
        : entry(1009, version, Attributes.NONE);
  }
}
