package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FeedTest {

  private static final Key ALL = Key.of("");

  private final History history = new History(20_000);
  private final Feed feed = new Feed(history, new Store());
  private long appended;

  private void append(String... keys) {
    for (String key : keys) {
      appended++;
      history.append(Writes.mutation(key, "value", 1, appended), 1);
    }
  }

  private static Revision token(long version) {
    return new Revision(1, version);
  }

  private static List<Revision> tokens(FeedPart part) {
    return part.events();
  }

  @Test
  void feedHidesWritesNotYetShown() {
    append("a", "b", "c");
    assertThat(feed.next(Revision.NONE, ALL, 1000).kind()).isEqualTo(FeedPart.Kind.CAUGHT_UP);
    feed.show(2);
    FeedPart part = feed.next(Revision.NONE, ALL, 1000);
    assertThat(tokens(part)).containsExactly(token(1), token(2));
    assertThat(part.reached()).isEqualTo(token(2));
    assertThat(feed.next(part.reached(), ALL, 1000).kind()).isEqualTo(FeedPart.Kind.CAUGHT_UP);
  }

  @Test
  void feedPartIsBoundedInBytesAndInWritesScanned() {
    append("a", "b", "c");
    feed.show(3);
    assertThat(tokens(feed.next(Revision.NONE, ALL, 1))).containsExactly(token(1));
    History wide = new History(10_000_000);
    Feed large = new Feed(wide, new Store());
    for (long version = 1; version <= 10_000; version++) {
      wide.append(Writes.mutation("a", "v", 1, version), 1);
    }
    large.show(10_000);
    FeedPart part = large.next(Revision.NONE, Key.of("b"), 1000);
    assertThat(part.kind()).isEqualTo(FeedPart.Kind.MORE);
    assertThat(part.events()).isEmpty();
    assertThat(part.reached()).isEqualTo(token(4096));
  }

  @Test
  void waiterIsWokenOnceJustBeforeTheFirstMatchingKey() {
    append("a");
    feed.show(1);
    List<Revision> woken = new ArrayList<>();
    feed.await(token(1), Key.of("b/"), woken::add);
    append("a", "b", "b/c", "b/d");
    feed.show(3);
    assertThat(woken).isEmpty();
    feed.show(5);
    assertThat(woken).containsExactly(token(3));
    assertThat(tokens(feed.next(woken.get(0), Key.of("b/"), 1000)))
        .containsExactly(token(4), token(5));
    append("b/e");
    feed.show(6);
    assertThat(woken).hasSize(1);
  }

  @Test
  void waiterForAFutureTokenIsWokenOnlyAfterIt() {
    List<Revision> woken = new ArrayList<>();
    feed.await(token(2), ALL, woken::add);
    append("a", "b");
    feed.show(2);
    assertThat(woken).isEmpty();
    append("c");
    feed.show(3);
    assertThat(woken).containsExactly(token(2));
  }

  @Test
  void cancelledWaiterIsNotWoken() {
    List<Revision> woken = new ArrayList<>();
    feed.await(Revision.NONE, ALL, woken::add).cancel();
    append("a");
    feed.show(1);
    assertThat(woken).isEmpty();
  }

  @Test
  void waiterForARarePrefixKeepsUpWithTheFeed() {
    FeedWaits.Waiting rare = feed.await(Revision.NONE, Key.of("rare"), reached -> {});
    for (int i = 0; i < 1000; i++) {
      append("a");
      feed.show(appended);
    }
    assertThat(feed.reachesBackTo(Revision.NONE)).isFalse();
    assertThat(feed.reached(rare)).isEqualTo(token(1000));
    List<Revision> woken = new ArrayList<>();
    feed.await(feed.reached(rare), Key.of("rare"), woken::add);
    append("rare");
    feed.show(appended);
    assertThat(tokens(feed.next(woken.get(0), Key.of("rare"), 1000))).containsExactly(token(1001));
  }

  @Test
  void waiterLosesItsPlaceWhenHeldBackWritesOverflowTheHistory() {
    List<Revision> woken = new ArrayList<>();
    feed.await(Revision.NONE, ALL, woken::add);
    for (int i = 0; i < 1000; i++) {
      append("a");
    }
    feed.show(appended);
    assertThat(woken).containsExactly(Revision.NONE);
    assertThat(feed.next(woken.get(0), ALL, 1000).kind()).isEqualTo(FeedPart.Kind.LOST);
  }

  @Test
  void restartedHistoryWakesWaitersAtTheirOldPosition() {
    append("a");
    feed.show(1);
    List<Revision> woken = new ArrayList<>();
    feed.await(Revision.NONE, Key.of("b"), woken::add);
    history.restart(2, 9);
    feed.show(9);
    assertThat(woken).containsExactly(token(1));
    assertThat(feed.next(token(1), ALL, 1000).kind()).isEqualTo(FeedPart.Kind.LOST);
    assertThat(feed.now()).isEqualTo(new Revision(2, 9));
    assertThat(feed.oldest()).isEqualTo(new Revision(2, 10));
  }

  @Test
  void onlyAReaderThatLosesGroundIsLate() {
    while (feed.reachesBackTo(Revision.NONE)) {
      append("a");
    }
    feed.show(appended);
    Revision last = token(appended - 1);
    long best = feed.margin(last);
    Revision oldest = token(feed.oldest().version() - 1);
    assertThat(feed.isLate(last, best)).isFalse();
    assertThat(feed.isLate(oldest, feed.margin(oldest))).isFalse();
    while (!feed.isLate(last, best)) {
      append("a");
      feed.show(appended);
    }
    assertThat(feed.reachesBackTo(last)).isTrue();
    assertThat(feed.margin(last)).isBetween(4_000L, 5_000L);
  }
}
