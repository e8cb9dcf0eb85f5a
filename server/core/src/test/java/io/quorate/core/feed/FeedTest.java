package io.quorate.core.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.state.History;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class FeedTest {

  private static final WatchedKeys ALL = prefix("");

  private final History history = new History(20_000);
  private final Feed feed = new Feed(history, new Store(HeapRegions.NONE));
  private long appended;

  private void append(String... keys) {
    for (String key : keys) {
      appended++;
      history.append(Writes.mutation(key, "value", 1, appended), 1);
    }
  }

  private static Revision revision(long version) {
    return new Revision(1, version);
  }

  private static List<Revision> revisions(FeedBatch part) {
    return part.events();
  }

  @Test
  void feedHidesWritesNotYetPublished() {
    append("a", "b", "c");
    assertThat(feed.next(Revision.NONE, ALL, 1000).kind()).isEqualTo(FeedBatch.Kind.CAUGHT_UP);
    feed.publish(2);
    FeedBatch part = feed.next(Revision.NONE, ALL, 1000);
    assertThat(revisions(part)).containsExactly(revision(1), revision(2));
    assertThat(part.reached()).isEqualTo(revision(2));
    assertThat(feed.next(part.reached(), ALL, 1000).kind()).isEqualTo(FeedBatch.Kind.CAUGHT_UP);
  }

  @Test
  void feedPartIsBoundedInBytesAndInWritesScanned() {
    append("a", "b", "c");
    feed.publish(3);
    assertThat(revisions(feed.next(Revision.NONE, ALL, 1))).containsExactly(revision(1));
    History wide = new History(10_000_000);
    Feed large = new Feed(wide, new Store(HeapRegions.NONE));
    for (long version = 1; version <= 10_000; version++) {
      wide.append(Writes.mutation("a", "v", 1, version), 1);
    }
    large.publish(10_000);
    FeedBatch part = large.next(Revision.NONE, prefix("b"), 1000);
    assertThat(part.kind()).isEqualTo(FeedBatch.Kind.MORE);
    assertThat(part.events()).isEmpty();
    assertThat(part.reached()).isEqualTo(revision(4096));
  }

  @Test
  void waiterIsWokenOnceJustBeforeTheFirstMatchingKey() {
    append("a");
    feed.publish(1);
    List<Revision> woken = new ArrayList<>();
    waitFor(revision(1), prefix("b/"), woken::add);
    append("a", "b", "b/c", "b/d");
    feed.publish(3);
    assertThat(woken).isEmpty();
    feed.publish(5);
    assertThat(woken).containsExactly(revision(3));
    assertThat(revisions(feed.next(woken.get(0), prefix("b/"), 1000)))
        .containsExactly(revision(4), revision(5));
    append("b/e");
    feed.publish(6);
    assertThat(woken).hasSize(1);
  }

  @Test
  void waiterForAFutureRevisionIsWokenOnlyAfterIt() {
    List<Revision> woken = new ArrayList<>();
    waitFor(revision(2), ALL, woken::add);
    append("a", "b");
    feed.publish(2);
    assertThat(woken).isEmpty();
    append("c");
    feed.publish(3);
    assertThat(woken).containsExactly(revision(2));
  }

  @Test
  void cancelledWaiterIsNotWoken() {
    List<Revision> woken = new ArrayList<>();
    waitFor(Revision.NONE, ALL, woken::add).cancel();
    append("a");
    feed.publish(1);
    assertThat(woken).isEmpty();
  }

  @Test
  void waiterForARarePrefixKeepsUpWithTheFeed() {
    FeedWaits.Waiter rare = waitFor(Revision.NONE, prefix("rare"), reached -> {});
    for (int i = 0; i < 1000; i++) {
      append("a");
      feed.publish(appended);
    }
    assertThat(feed.reachesBackTo(Revision.NONE)).isFalse();
    assertThat(feed.reached(rare)).isEqualTo(revision(1000));
    List<Revision> woken = new ArrayList<>();
    waitFor(feed.reached(rare), prefix("rare"), woken::add);
    append("rare");
    feed.publish(appended);
    assertThat(revisions(feed.next(woken.get(0), prefix("rare"), 1000)))
        .containsExactly(revision(1001));
  }

  @Test
  void waiterLosesItsPositionWhenUnpublishedWritesOverflowTheHistory() {
    List<Revision> woken = new ArrayList<>();
    waitFor(Revision.NONE, ALL, woken::add);
    for (int i = 0; i < 1000; i++) {
      append("a");
    }
    feed.publish(appended);
    assertThat(woken).containsExactly(Revision.NONE);
    assertThat(feed.next(woken.get(0), ALL, 1000).kind()).isEqualTo(FeedBatch.Kind.LOST);
  }

  @Test
  void restartedHistoryWakesWaitersAtTheirOldPosition() {
    append("a");
    feed.publish(1);
    List<Revision> woken = new ArrayList<>();
    waitFor(Revision.NONE, prefix("b"), woken::add);
    history.restart(2, 9);
    feed.publish(9);
    assertThat(woken).containsExactly(revision(1));
    assertThat(feed.next(revision(1), ALL, 1000).kind()).isEqualTo(FeedBatch.Kind.LOST);
    assertThat(feed.latest()).isEqualTo(new Revision(2, 9));
    assertThat(feed.oldest()).isEqualTo(new Revision(2, 10));
  }

  @Test
  void onlyAReaderThatFallsFurtherBehindIsLate() {
    while (feed.reachesBackTo(Revision.NONE)) {
      append("a");
    }
    feed.publish(appended);
    Revision last = revision(appended - 1);
    long best = feed.headroomBytes(last);
    Revision oldest = revision(feed.oldest().version() - 1);
    assertThat(feed.isFallingBehind(last, best)).isFalse();
    assertThat(feed.isFallingBehind(oldest, feed.headroomBytes(oldest))).isFalse();
    while (!feed.isFallingBehind(last, best)) {
      append("a");
      feed.publish(appended);
    }
    assertThat(feed.reachesBackTo(last)).isTrue();
    assertThat(feed.headroomBytes(last)).isBetween(4_000L, 5_000L);
  }

  @Test
  void feedHidesInternalKeys() {
    history.append(new Mutation(new Key(new byte[] {(byte) 0xfe}), null, 1, ++appended), 1);
    append("a");
    feed.publish(2);
    assertThat(revisions(feed.next(Revision.NONE, ALL, 1000))).containsExactly(revision(2));
  }

  @Test
  void watchOfSeveralKeysIsWokenAgainAndAgainByExactlyThose() {
    var keys =
        new WatchedKeys(List.of(Key.of("a"), Key.of("b/1")), List.of(Key.of("b/"), Key.of("b/2")));
    List<Revision> woken = new ArrayList<>();
    FeedWaits.Waiter waiter = feed.waiter(keys, woken::add);
    for (String key : List.of("a", "ab", "a", "b", "b/1", "b/3", "c")) {
      waiter.await(feed.latest());
      append(key);
      feed.publish(appended);
    }
    assertThat(woken).extracting(Revision::version).containsExactly(0L, 2L, 4L, 5L);
    assertThat(feed.next(Revision.NONE, keys, 1000).events())
        .extracting(Revision::version)
        .containsExactly(1L, 3L, 5L, 6L);
  }

  private static WatchedKeys prefix(String prefix) {
    return WatchedKeys.withPrefix(Key.of(prefix));
  }

  private FeedWaits.Waiter waitFor(Revision after, WatchedKeys keys, Consumer<Revision> callback) {
    FeedWaits.Waiter waiter = feed.waiter(keys, callback);
    waiter.await(after);
    return waiter;
  }
}
