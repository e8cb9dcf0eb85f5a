package io.quorate.replication.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.store.Entry;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.process.Background;
import io.quorate.replication.SnapshotBytes;
import io.quorate.replication.TestLoops;
import io.quorate.replication.ThreeNodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A node's state as the bytes of a snapshot, part by part. */
final class StateStreamTest {

  private static final long LIMIT_BYTES = 64 << 20;
  private static final int KEYS = 3_000;
  private static final long SEED = System.nanoTime();

  private final SplittableRandom random = new SplittableRandom(SEED);
  @AutoClose private final TestLoops loops = new TestLoops(1);
  private final EventLoop loop = loops.next();
  private final Background background = new Background("snapshot");
  private final SnapshotBarrier barrier = new SnapshotBarrier(loop, () -> true);
  private final NodeState state = new NodeState(1 << 20);
  private final Replay changes = state.replay();
  private final AtomicInteger begun = new AtomicInteger();
  private long version;

  private StateStream unstarted(long limitBytes) {
    return new StateStream(
        loop, background, barrier, state.store(), this::head, () -> false, limitBytes);
  }

  private StateStream stream(long limitBytes) {
    StateStream stream = unstarted(limitBytes);
    assertThat(begin(stream)).isTrue();
    return stream;
  }

  private static boolean begin(StateStream stream) {
    return ThreeNodes.join(stream.begin(ThreeNodes.TIMEOUT_NANOS));
  }

  private SnapshotFile.Head head() {
    begun.incrementAndGet();
    return new SnapshotFile.Head(9, 1, 0, state.head(), List.of());
  }

  /** On the loop, which owns the state. */
  private void onLoop(Runnable change) {
    CompletableFuture.runAsync(change, loop).orTimeout(10, TimeUnit.SECONDS).join();
  }

  private void put(String key, byte[] value) {
    changes.stored(new Mutation(Key.of(key), value, 1, ++version));
  }

  /** Puts, overwrites and deletes; in the end some of the tombstones are dropped. */
  private void change(int writes) {
    for (int write = 0; write < writes; write++) {
      String key = "k" + random.nextInt(KEYS);
      if (random.nextInt(4) == 0) {
        changes.stored(new Mutation(Key.of(key), null, 1, ++version));
      } else {
        put(key, new byte[random.nextInt(2_000)]);
      }
    }
    changes.tombstonesCollected(version - writes / 2);
  }

  /** Versions of all entries, negative for tombstones. */
  private Map<Key, Long> held() {
    Map<Key, Long> held = new HashMap<>();
    for (Map.Entry<Key, Entry> entry : state.store().entries()) {
      Entry stored = entry.getValue();
      held.put(entry.getKey(), stored.isTombstone() ? -stored.version() : stored.version());
    }
    return held;
  }

  private static byte @Nullable [] next(StateStream stream) {
    ByteBuf part = stream.next().toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
    return part == null ? null : SnapshotBytes.drain(part);
  }

  private static Map<Key, Long> exported(SnapshotBytes bytes) throws Exception {
    Map<Key, Long> exported = new HashMap<>();
    for (Mutation mutation : bytes.read().entries()) {
      exported.put(mutation.key(), mutation.isDelete() ? -mutation.version() : mutation.version());
    }
    return exported;
  }

  private static SnapshotBytes rest(StateStream stream, SnapshotBytes bytes) {
    for (byte[] part = next(stream); part != null; part = next(stream)) {
      bytes.add(part);
    }
    return bytes;
  }

  @Test
  void completeStreamIsASelfContainedSnapshot() throws Exception {
    onLoop(() -> change(4 * KEYS));
    SnapshotBytes bytes = rest(stream(LIMIT_BYTES), new SnapshotBytes());
    SnapshotBytes.Read read = bytes.read();
    assertThat(read.summary().head().state()).isEqualTo(state.head());
    assertThat(read.summary().head().position()).isZero();
    assertThat(read.summary().through()).isZero();
    assertThat(read.summary().bytes()).isEqualTo(bytes.size());
    assertThat(exported(bytes)).as("seed %d", SEED).isEqualTo(held());
  }

  @Test
  void emptyStateGivesAValidSnapshot() throws Exception {
    assertThat(rest(stream(LIMIT_BYTES), new SnapshotBytes()).read().entries()).isEmpty();
  }

  @Test
  void truncatedStreamIsNeverAValidSnapshot() {
    onLoop(() -> change(4 * KEYS));
    StateStream stream = stream(LIMIT_BYTES);
    SnapshotBytes bytes = new SnapshotBytes();
    byte[] part = next(stream);
    for (byte[] following = next(stream); following != null; following = next(stream)) {
      bytes.add(part);
      assertThatThrownBy(bytes::read)
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining("ends too early");
      part = following;
    }
    assertThat(bytes.size()).isGreaterThan(2 * SnapshotFile.CHUNK_BYTES);
  }

  @Test
  void checksumDetectsAnAlteredByte() {
    onLoop(() -> change(KEYS));
    SnapshotBytes bytes = rest(stream(LIMIT_BYTES), new SnapshotBytes());
    for (int i = 0; i < 50; i++) {
      assertThatThrownBy(bytes.flipped(random.nextInt(bytes.size()))::read)
          .as("seed %d", SEED)
          .isInstanceOf(CorruptionException.class);
    }
  }

  @Test
  void streamOmitsWritesMadeMeanwhile() throws Exception {
    onLoop(() -> change(4 * KEYS));
    Map<Key, Long> before = held();
    StateStream stream = stream(LIMIT_BYTES);
    SnapshotBytes bytes = new SnapshotBytes();
    for (byte[] part = next(stream); part != null; part = next(stream)) {
      bytes.add(part);
      onLoop(() -> change(KEYS));
    }
    assertThat(exported(bytes)).as("seed %d", SEED).isEqualTo(before).isNotEqualTo(held());
  }

  @Test
  void eachStreamContainsTheStateAtItsOwnStart() throws Exception {
    onLoop(() -> change(4 * KEYS));
    StateStream earlier = stream(LIMIT_BYTES);
    SnapshotBytes ofEarlier = new SnapshotBytes();
    ofEarlier.add(next(earlier));
    Map<Key, Long> before = held();
    onLoop(() -> change(KEYS));
    StateStream later = stream(LIMIT_BYTES);
    SnapshotBytes ofLater = new SnapshotBytes();
    ofLater.add(next(later));
    Map<Key, Long> after = held();
    onLoop(() -> change(KEYS));
    assertThat(exported(rest(later, ofLater))).as("seed %d", SEED).isEqualTo(after);
    later.close();
    onLoop(() -> change(KEYS));
    assertThat(exported(rest(earlier, ofEarlier))).as("seed %d", SEED).isEqualTo(before);
  }

  @Test
  void writesDoNotWaitForAPartBeingCreated() throws Exception {
    onLoop(() -> change(KEYS));
    StateStream stream = stream(LIMIT_BYTES);
    SnapshotBytes bytes = new SnapshotBytes();
    bytes.add(next(stream));
    Map<Key, Long> before = held();
    CountDownLatch held = new CountDownLatch(1);
    background.call(() -> held.await(10, TimeUnit.SECONDS));
    CompletableFuture<@Nullable ByteBuf> part = stream.next().toCompletableFuture();
    onLoop(() -> change(KEYS));
    assertThat(part).isNotDone();
    held.countDown();
    bytes.add(SnapshotBytes.drain(part.orTimeout(10, TimeUnit.SECONDS).join()));
    assertThat(exported(rest(stream, bytes))).as("seed %d", SEED).isEqualTo(before);
  }

  @Test
  void partExceedsTheChunkSizeByAtMostOneValue() {
    byte[] large = new byte[1 << 20];
    onLoop(
        () -> {
          for (int key = 0; key < 32; key++) {
            put("large" + key, large);
          }
          change(KEYS);
        });
    StateStream stream = stream(LIMIT_BYTES);
    int parts = 0;
    for (byte[] part = next(stream); part != null; part = next(stream)) {
      assertThat(part.length).isLessThan(SnapshotFile.CHUNK_BYTES + large.length + 1_000);
      parts++;
    }
    assertThat(parts).isGreaterThan(32);
  }

  @Test
  void noPartIsCreatedBeforeItIsRequested() {
    onLoop(() -> change(4 * KEYS));
    StateStream stream = unstarted(100_000);
    assertThat(begun).hasValue(0);
    assertThat(begin(stream)).isTrue();
    assertThat(begun).hasValue(1);
    next(stream);
    next(stream);
    onLoop(() -> change(4 * KEYS));
    // Even the next part is refused, because none was ready.
    assertThatThrownBy(() -> next(stream)).hasMessageContaining("more was overwritten");
  }

  @Test
  void tooManyOverwritesEndTheStreamWithoutATrailer() {
    onLoop(() -> change(4 * KEYS));
    StateStream stream = stream(100_000);
    SnapshotBytes bytes = new SnapshotBytes();
    bytes.add(next(stream));
    onLoop(() -> change(4 * KEYS));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> next(stream)).hasMessageContaining("more was overwritten");
    }
    assertThatThrownBy(bytes::read).isInstanceOf(CorruptionException.class);
    stream.close();
  }

  @Test
  void closedStreamKeepsNoOverwrittenValues() {
    onLoop(() -> change(4 * KEYS));
    StateStream stream = stream(100_000);
    next(stream);
    stream.close();
    onLoop(() -> change(4 * KEYS));
    // Reading on after the close is against the rules, but it shows that nothing is kept for the
    // stream: otherwise that would be too much by now.
    assertThat(next(stream)).isNotNull();
  }

  @Test
  void streamThatHasNotBegunGivesNothing() {
    StateStream stream = unstarted(LIMIT_BYTES);
    assertThatThrownBy(stream::next).hasMessageContaining("has not begun");
    stream.close();
    onLoop(() -> {});
    assertThat(begun).hasValue(0);
  }

  @Test
  void failureToCreateTheHeadFailsTheStream() {
    StateStream stream =
        new StateStream(
            loop,
            background,
            barrier,
            state.store(),
            () -> {
              throw new IllegalStateException("planted");
            },
            () -> false,
            LIMIT_BYTES);
    assertThatThrownBy(() -> begin(stream)).hasMessageContaining("planted");
    stream.close();
    onLoop(() -> change(10));
  }
}
