package io.quorate.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import org.junit.jupiter.api.Test;

final class RecordWriterTest {
  private static final int MIB = 1 << 20;
  private static final int LIMIT = 8 * MIB;

  private final RecordWriter writer = new RecordWriter(LIMIT);

  @Test
  void largeGroupsShareOneArrayAlthoughSmallOnesComeBetween() {
    byte[] first = writeGroup(3 * MIB);
    for (int round = 0; round < 20; round++) {
      writeGroup(100);
      writeGroup(100);

      assertThat(writeGroup(3 * MIB) == first).as("the same array").isTrue();
    }
  }

  @Test
  void memoryOfABurstIsFreedOnceGroupsStaySmall() {
    writeGroup(3 * MIB);
    for (int round = 0; round < 20; round++) {
      writeGroup(100);
    }

    assertThat(writeGroup(100).length).isLessThanOrEqualTo(MIB);
  }

  @Test
  void memoryBeyondTheLimitIsFreedAtOnce() {
    writeGroup(LIMIT + MIB);

    assertThat(writeGroup(100).length).isLessThanOrEqualTo(LIMIT);
  }

  /** Returns the array that held the group. */
  @SuppressWarnings("ByteBufferBackingArray") // only its identity and length count
  private byte[] writeGroup(int valueBytes) {
    writer.stored(new Mutation(Key.of("key"), new byte[valueBytes], 1, 1));
    byte[] array = writer.records().array();
    writer.clear();
    return array;
  }
}
