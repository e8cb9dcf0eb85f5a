package io.quorate.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GroupWriterTest {
  private static final int SEGMENT_BYTES = 128 << 10;
  private static final int MAX_GROUP_BYTES = 9_000;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void segmentsHaveTheSameBytesWithAndWithoutDirectIo(boolean supported) throws IOException {
    var storage = new MemoryStorage(1);
    storage.setSupportsDirectIo(supported);
    fillSegments(storage);
    assertThat(storage.directWrites() > 0).isEqualTo(supported);
  }

  @Test
  void realSegmentsHaveThoseBytesToo(@TempDir Path directory) throws IOException {
    fillSegments(FileSystemStorage.of(directory));
  }

  @Test
  void ext4SupportsDirectIo(@TempDir Path directory) throws IOException {
    assumeTrue(Files.getFileStore(directory).type().equals("ext4"), "needs an ext4 file system");
    Files.write(directory.resolve("file"), new byte[SEGMENT_BYTES]);
    try (StorageFile direct = FileSystemStorage.of(directory).openDirect("file")) {
      assertThat(direct).isNotNull();
    }
  }

  /** The second segment ends within a block, and some groups are too large for the buffer. */
  private static void fillSegments(Storage storage) throws IOException {
    var writer = new GroupWriter(storage, /* prefersDirect= */ true, MAX_GROUP_BYTES);
    for (int number = 1; number <= 3; number++) {
      try (StorageFile file = storage.create(SegmentFormat.name(number))) {
        fill(writer, new ActiveSegment(number, file, SEGMENT_BYTES + (number == 2 ? 7 : 0), 1));
      }
    }
    writer.close();
  }

  private static void fill(GroupWriter writer, ActiveSegment empty) throws IOException {
    var random = new Random(empty.number());
    ByteBuffer expected =
        ByteBuffer.allocate((int) empty.sizeBytes()).put(0, (byte) empty.number());
    empty.file().write(expected.duplicate(), 0);
    ActiveSegment segment = empty;
    while (segment.freeBytes() > 0) {
      int wanted = 1 + random.nextInt(random.nextBoolean() ? 300 : MAX_GROUP_BYTES + 3_000);
      byte[] group = new byte[(int) Math.min(wanted, segment.freeBytes())];
      random.nextBytes(group);
      writer.write(segment, writer.newGroup(segment, group.length).put(0, group));
      expected.put((int) segment.offset(), group);
      segment = segment.after(group.length);

      ByteBuffer actual = ByteBuffer.allocate(expected.capacity() + 1);
      segment.file().read(actual, 0);
      assertThat(actual.flip().mismatch(expected)).as("first difference").isNegative();
    }
  }
}
