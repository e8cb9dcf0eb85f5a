package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class BacklogTest {

  @Test
  void backlogKeepsTheNewestWritesWithinItsByteLimit() {
    for (long seed = 1; seed <= 20; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      long limitBytes = random.nextLong(100, 400_000);
      Backlog backlog = new Backlog(limitBytes, 0);
      ArrayDeque<Mutation> model = new ArrayDeque<>();
      long modelBytes = 0;
      for (long version = 1; version <= 6_000; version++) {
        Mutation write = put(random.nextInt(random.nextInt(20) == 0 ? 500 : 20), version);
        backlog.append(write, (int) (version % 7));
        model.add(write);
        modelBytes += write.sizeBytes();
        while (modelBytes > limitBytes && model.size() > 1) {
          modelBytes -= model.remove().sizeBytes();
        }
        assertThat(backlog.sizeBytes())
            .as("seed %s, version %s", seed, version)
            .isEqualTo(modelBytes);
        assertThat(backlog.first()).isEqualTo(model.element().version());
        assertThat(backlog.last()).isEqualTo(version);
      }
      for (Mutation write : model) {
        assertSame(held(backlog, write.version()), write);
        assertThat(backlog.required(write.version())).isEqualTo((int) (write.version() % 7));
      }
      assertThat(backlog.get(backlog.first() - 1)).isNull();
      assertThat(backlog.get(backlog.last() + 1)).isNull();
    }
  }

  private static void append(Backlog backlog, int valueBytes, long version) {
    backlog.append(put(valueBytes, version), 1);
  }

  private static Mutation held(Backlog backlog, long version) {
    return Objects.requireNonNull(backlog.get(version), () -> version + " is not held");
  }

  private static void assertSame(Mutation held, Mutation appended) {
    assertThat(held.key()).isEqualTo(appended.key());
    assertThat(held.value()).isEqualTo(appended.value());
    assertThat(held.revision()).isEqualTo(appended.revision());
  }

  @Test
  void backlogReturnsAnyHeldRangeInItsEncodedBytes() {
    SplittableRandom random = new SplittableRandom(5);
    Backlog backlog = new Backlog(20_000, 0);
    for (long version = 1; version <= 3_000; version++) {
      byte[] value = random.nextInt(9) == 0 ? null : new byte[random.nextInt(900)];
      backlog.append(new Mutation(Key.of("key" + version), value, 3, version), 1);
      long from = random.nextLong(Math.max(1, backlog.first() - 2), version + 1);
      long to = random.nextLong(from, version + 2);
      List<Mutation> read = new ArrayList<>();
      boolean available =
          backlog.encoded(from, to, (array, at, bytes) -> read(array, at, bytes, read));
      assertThat(available).isEqualTo(from >= backlog.first() && to <= version);
      assertThat(read).hasSize(available ? (int) (to - from + 1) : 0);
      for (int i = 0; i < read.size(); i++) {
        Mutation held = held(backlog, from + i);
        assertThat(held.key()).isEqualTo(Key.of("key" + (from + i)));
        assertSame(read.get(i), held);
      }
    }
  }

  @Test
  @Tag("slow")
  void reusedChunksExposeNoStaleData() {
    for (long seed = 1; seed <= 20; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Backlog backlog = new Backlog(20_000, 0);
      TreeMap<Long, Mutation> model = new TreeMap<>();
      for (int step = 1; step <= 3_000; step++) {
        long last = backlog.last();
        switch (random.nextInt(300)) {
          case 0 -> {
            backlog.restart(last + 5);
            model.clear();
          }
          case 1, 2 -> {
            long cut = random.nextLong(backlog.first() - 1, last + 1);
            backlog.truncateAfter(cut);
            model.tailMap(cut, false).clear();
          }
          case 3, 4 -> backlog.skipTo(last + random.nextInt(100));
          case 5 -> backlog.trimTo(random.nextInt(20_000));
          default -> {
            byte[] value = new byte[random.nextInt(random.nextInt(50) == 0 ? 5_000 : 200)];
            random.nextBytes(value);
            Mutation mutation = new Mutation(Key.of("key" + step), value, 1, last + 1);
            backlog.append(mutation, 1);
            model.put(last + 1, mutation);
          }
        }
        model.headMap(backlog.first()).clear();
        List<Mutation> read = new ArrayList<>();
        backlog.encoded(
            backlog.first(), backlog.last(), (array, at, bytes) -> read(array, at, bytes, read));
        Mutation[] expected = model.values().toArray(Mutation[]::new);
        assertThat(Arrays.mismatch(read.toArray(Mutation[]::new), expected, BacklogTest::compare))
            .as("the first difference in seed %s, step %s", seed, step)
            .isEqualTo(-1);
      }
    }
  }

  /** Zero if both are the same. */
  private static int compare(Mutation one, Mutation other) {
    int byVersion = Long.compare(one.version(), other.version());
    return byVersion != 0 ? byVersion : Arrays.compare(one.value(), other.value());
  }

  @Test
  void fullBacklogAllocatesNoNewChunks() {
    Backlog backlog = new Backlog(20_000, 0);
    Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
    for (long version = 1; version <= 10_000; version++) {
      append(backlog, 33, version);
      backlog.encoded(version, version, (array, at, bytes) -> arrays.add(array));
    }
    assertThat(arrays).hasSizeLessThan(100);
  }

  private static void read(byte[] array, int at, int bytes, List<Mutation> out) {
    ByteBuffer in = ByteBuffer.wrap(array);
    for (int from = at; from < at + bytes; from += MutationCodec.sizeBytes(in, from)) {
      out.add(MutationCodec.read(in, from));
    }
  }

  @Test
  void backlogKeepsTheNewestWriteEvenIfItExceedsTheLimit() {
    Backlog backlog = new Backlog(100, 0);
    append(backlog, 10, 1);
    append(backlog, 5_000, 2);
    assertThat(backlog.first()).isEqualTo(2);
    assertThat(backlog.get(2)).isNotNull();
    append(backlog, 1, 3);
    assertThat(backlog.first()).isEqualTo(3);
  }

  @Test
  void byteCountBetweenVersionsIncludesOnlyKeptWrites() {
    Backlog backlog = new Backlog(400, 0);
    assertThat(backlog.bytesBetween(0, 0)).isZero();
    long each = put(33, 1).sizeBytes();
    for (long version = 1; version <= 6; version++) {
      append(backlog, 33, version);
    }
    assertThat(each).isEqualTo(100);
    assertThat(backlog.first()).isEqualTo(3);
    assertThat(backlog.bytesBetween(3, 5)).isEqualTo(2 * each);
    assertThat(backlog.bytesBetween(2, 6)).isEqualTo(4 * each);
    assertThat(backlog.bytesBetween(0, 6)).isEqualTo(4 * each);
    assertThat(backlog.bytesBetween(0, 1)).isZero();
    assertThat(backlog.bytesBetween(5, 3)).isZero();
  }

  private static Mutation put(int valueBytes, long version) {
    return new Mutation(Key.of("key"), new byte[valueBytes], 1, version);
  }
}
