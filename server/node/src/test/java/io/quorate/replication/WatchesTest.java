package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.quorate.cluster.Settings;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.kv.WriteResult;
import io.quorate.error.ErrorCode;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.StreamAbortedException;
import io.quorate.replication.api.WatchPart;
import io.quorate.replication.api.WatchStart;
import io.quorate.replication.api.WatchStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many watches of one node, read without HTTP. */
final class WatchesTest {

  private static final Key ALL = Key.of("");

  /** Size of a value that is sent in pieces. */
  private static final int LARGE = 100_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final long HEARTBEAT_NANOS = TimeUnit.HOURS.toNanos(1);

  private static final Waiter NO_OP_WAITER =
      new Waiter() {
        @Override
        public void completed(WriteResult write, Outcome outcome) {}

        @Override
        public void refused(Refusal refusal) {}
      };

  private final MultiThreadIoEventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = loops.next();
  private final LoopbackNode node = new LoopbackNode(loop, "n", 1, (path, body) -> {});
  private final List<Revision> encoded = new ArrayList<>();

  @BeforeEach
  void lead() {
    node.lead(List.of(), new Settings(0, 0, 0, TimeUnit.SECONDS.toNanos(1)));
    await().until(node::serves);
  }

  @AfterEach
  void stop() {
    node.driver().stop().toCompletableFuture().join();
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private <T> T onLoop(Callable<T> call) {
    return loop.submit(call).syncUninterruptibly().getNow();
  }

  private EventTexts texts(long limitBytes) {
    return new EventTexts(this::text, MemoryAccount.withLimit(limitBytes));
  }

  private byte[] text(Mutation event) {
    encoded.add(event.revision());
    byte[] value = event.value();
    return value == null ? new byte[0] : value;
  }

  private void write(String key, String value) {
    byte[] bytes = value.getBytes(StandardCharsets.US_ASCII);
    node.leader()
        .write(
            TestRequests.write(
                Key.of(key), bytes, Condition.NONE, 0, Long.MAX_VALUE, NO_OP_WAITER));
  }

  private WatchStream watch(Key prefix, EventTexts texts) {
    WatchStart start =
        node.driver()
            .watches()
            .begin(Revision.NONE, WatchedKeys.withPrefix(prefix), HEARTBEAT_NANOS, texts)
            .toCompletableFuture()
            .join();
    return ((WatchStart.Started) start).stream();
  }

  private static CompletableFuture<WatchPart> requestPart(WatchStream watch) {
    return watch.next().toCompletableFuture();
  }

  private static String read(WatchPart part) {
    return ((WatchPart.Events) part).text().toString(StandardCharsets.US_ASCII);
  }

  /** Reads from the watch until it has sent this many bytes. */
  private static String read(WatchStream watch, int bytes) {
    StringBuilder all = new StringBuilder();
    while (all.length() < bytes) {
      String part = read(requestPart(watch).join());
      assertThat(part.length()).isBetween(1, EventTexts.PART_BYTES);
      all.append(part);
    }
    return all.toString();
  }

  @Test
  void eventTextIsCreatedOnceForAllWatches() {
    EventTexts texts = texts(1 << 20);
    List<WatchStream> watches = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      watches.add(watch(ALL, texts));
    }
    write("a", "one");
    write("b", "2".repeat(LARGE));
    for (WatchStream watch : watches) {
      assertThat(read(watch, 3 + LARGE)).isEqualTo("one" + "2".repeat(LARGE));
    }
    assertThat(encoded).hasSize(2);
    watches.forEach(WatchStream::close);
    assertThat(onLoop(texts::heldBytes)).isZero();
  }

  @Test
  void textsAreNotKeptForWatchesThatHaveCaughtUp() {
    EventTexts texts = texts(1 << 20);
    CompletableFuture<WatchPart> waiting = requestPart(watch(Key.of("other"), texts));
    await().until(() -> onLoop(() -> node.driver().core().feed().waitingWatches()) == 1);
    write("k", "v");
    WatchStream reader = watch(ALL, texts);
    read(reader, 1);
    long oneText = onLoop(texts::heldBytes);

    for (int i = 0; i < 100; i++) {
      write("k", "v");
    }

    assertThat(read(reader, 100)).isEqualTo("v".repeat(100));
    assertThat(onLoop(texts::heldBytes)).isEqualTo(oneText);
    assertThat(waiting).isNotDone();
  }

  @Test
  void watchAbortsWhenTheTextItReadsIsEvicted() {
    EventTexts texts = texts(5L * LARGE / 2);
    List<WatchStream> watches = new ArrayList<>();
    for (String key : List.of("a", "b", "c")) {
      WatchStream watch = watch(Key.of(key), texts);
      write(key, key.repeat(LARGE));
      read(watch, 1);
      watches.add(watch);
      assertThat(onLoop(texts::heldBytes)).isLessThanOrEqualTo(5L * LARGE / 2);
    }
    assertThatThrownBy(() -> requestPart(watches.get(0)).join())
        .hasCauseInstanceOf(StreamAbortedException.class);
    read(watches.get(1), LARGE - EventTexts.PART_BYTES);
    read(watches.get(2), LARGE - EventTexts.PART_BYTES);
    assertThat(encoded).doesNotHaveDuplicates();
    watches.get(0).close();
    assertThat(read(watch(Key.of("a"), texts), LARGE)).isEqualTo("a".repeat(LARGE));
  }

  @Test
  void waitingPieceHoldsNoMoreThanOnePart() {
    WatchStream watch = watch(ALL, texts(1 << 20));
    write("k", "1".repeat(LARGE));
    ByteBuf piece = ((WatchPart.Events) requestPart(watch).join()).text();
    assertThat(piece.readableBytes()).isEqualTo(EventTexts.PART_BYTES);
    assertThat(piece.array()).hasSize(EventTexts.PART_BYTES);
  }

  @Test
  void failedWatchEndsInsteadOfSkippingAnEvent() {
    EventTexts texts =
        new EventTexts(
            event -> {
              if (event.version() == 2) {
                throw new IllegalStateException("planted");
              }
              return text(event);
            },
            MemoryAccount.withLimit(1 << 20));
    write("a", "one");
    write("b", "two");
    WatchStream watch = watch(ALL, texts);
    WatchStream other = watch(Key.of("a"), texts);
    assertThat(requestPart(watch))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("planted");
    assertThat(read(other, 3)).isEqualTo("one");
  }

  @Test
  void textBeingReadOutlivesTheHistory() {
    EventTexts texts = texts(4 * LARGE);
    WatchStream slow = watch(ALL, texts);
    WatchStream fast = watch(ALL, texts);
    write("k", "1".repeat(LARGE));
    read(slow, 1);
    read(fast, LARGE);
    for (int version = 2; version <= 30; version++) {
      write("k", Integer.toString(version % 10).repeat(LARGE));
      read(fast, LARGE);
    }
    assertThat(read(slow, LARGE - EventTexts.PART_BYTES)).endsWith("1");
    assertThat(requestPart(slow).join())
        .isInstanceOfSatisfying(
            WatchPart.Cut.class,
            cut -> {
              assertThat(cut.resume()).isEqualTo(new Revision(1, 1));
            });
    assertThat(encoded).doesNotHaveDuplicates();
  }

  @Test
  void startedEventIsFinishedBeforeTheCut() {
    WatchStream watch = watch(ALL, texts(1 << 20));
    write("k", "1".repeat(LARGE));
    read(watch, 1);
    watch.end(ErrorCode.STOPPING, "it is over");
    read(watch, LARGE - EventTexts.PART_BYTES);
    assertThat(requestPart(watch).join())
        .isEqualTo(new WatchPart.Cut(new Revision(1, 1), ErrorCode.STOPPING, "it is over"));
  }

  @Test
  void watchesThatCatchUpDoNotBlockTheLoop() {
    for (int i = 0; i < 10_000; i++) {
      write("common", "v");
    }
    write("rare", "v");
    EventTexts texts = texts(1 << 20);
    List<WatchStream> watches = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      watches.add(watch(Key.of("rare"), texts));
    }
    List<CompletableFuture<WatchPart>> parts = new ArrayList<>();
    // A task scheduled without delay runs after everything that was read from sockets by then.
    long sentByThen =
        onLoop(
                () -> {
                  watches.forEach(watch -> parts.add(requestPart(watch)));
                  return loop.schedule(
                      () -> parts.stream().filter(CompletableFuture::isDone).count(),
                      0,
                      TimeUnit.NANOSECONDS);
                })
            .syncUninterruptibly()
            .getNow();
    assertThat(sentByThen).isLessThan(100);
    parts.forEach(part -> assertThat(read(part.join())).isEqualTo("v"));
  }

  private WatchStream watchEvents(String prefix, boolean exact, EventTexts texts) {
    var keys = exact ? WatchedKeys.only(Key.of(prefix)) : WatchedKeys.withPrefix(Key.of(prefix));
    return ((WatchStart.Started)
            node.driver()
                .watches()
                .begin(Revision.NONE, keys, HEARTBEAT_NANOS, texts)
                .toCompletableFuture()
                .join())
        .stream();
  }

  @Test
  void batchEndsWithTheLastEventThatEachWatchGets() {
    EventTexts texts =
        new EventTexts(
            event ->
                (event.key() + (event.attributes().mutationsAfter() > 0 ? "+" : ";"))
                    .getBytes(StandardCharsets.US_ASCII),
            MemoryAccount.withLimit(1 << 20));
    List<Change> batch =
        Stream.of("a", "b", "ab", "c")
            .map(key -> new Change(Key.of(key), new byte[0], Condition.NONE, 0))
            .toList();
    node.leader().write(TestRequests.write(batch, null, 0, Long.MAX_VALUE, NO_OP_WAITER));
    write("a", "again");

    assertThat(read(watchEvents("", false, texts), 11)).isEqualTo("a+b+ab+c;a;");
    assertThat(read(watchEvents("a", false, texts), 7)).isEqualTo("a+ab;a;");
    assertThat(read(watchEvents("a", true, texts), 4)).isEqualTo("a;a;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"watched", "other"})
  void openWatchIsCutAtItsStartOnceThatIsKnownToBeLostInARestore(String written) {
    Revision lost = new Revision(0, 7);
    Supplier<WatchStart> begin =
        () ->
            node.driver()
                .watches()
                .begin(lost, WatchedKeys.only(Key.of("watched")), HEARTBEAT_NANOS, texts(1 << 20))
                .toCompletableFuture()
                .join();
    CompletableFuture<WatchPart> part = requestPart(((WatchStart.Started) begin.get()).stream());
    var restored = new ClusterIdentity(1, 0, new ClusterIdentity.Backup(1, new Revision(0, 6)), 1);
    // This task runs after the watch's first turn.
    onLoop(
            () ->
                loop.schedule(
                    () -> {
                      node.driver().core().state().clusterIdentity().set(restored);
                      write(written, "v");
                    },
                    0,
                    TimeUnit.NANOSECONDS))
        .syncUninterruptibly();
    assertThat(part)
        .succeedsWithin(TIMEOUT)
        .isEqualTo(
            new WatchPart.Cut(
                lost,
                ErrorCode.REVISION_LOST,
                "the cluster was restored from a backup that lacks 0.7"));
    assertThat(begin.get()).isInstanceOf(WatchStart.Gone.class);
  }
}
