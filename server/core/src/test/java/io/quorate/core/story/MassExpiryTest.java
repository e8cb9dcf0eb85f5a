package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** More values expire at once than one tick may delete. */
final class MassExpiryTest extends StoryFixture {

  private static final int KEYS = 500;
  private static final int KEYS_PER_BATCH = 100;

  private static final long MINUTE_NANOS = 60_000_000_000L;

  /** Ends with the tick at which all values are due, before any delete is delivered. */
  private void expireAfter(int ttlMillis) throws ReflectiveOperationException {
    fillUntilJustBeforeExpiry(ttlMillis);
    execute("tick 60 ms");
  }

  private void fillUntilJustBeforeExpiry(int ttlMillis) throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    for (int first = 0; first < KEYS; first += KEYS_PER_BATCH) {
      String puts =
          IntStream.range(first, first + KEYS_PER_BATCH)
              .mapToObj(key -> "k" + key + "=v")
              .collect(Collectors.joining(" "));
      execute("put ttl=" + ttlMillis + " " + puts + " at n0", "deliver");
    }
    execute("run " + (ttlMillis - 50) + " ms");
  }

  private long deletes() {
    return node("n0").state().lastVersion() - KEYS;
  }

  private void roundTrips(int count, String followers) throws ReflectiveOperationException {
    for (int trip = 0; trip < count; trip++) {
      execute("deliver n0 to " + followers, "deliver n1", "deliver n2");
    }
  }

  @Test
  void deletesContinueWithoutAnotherTick() throws ReflectiveOperationException {
    expireAfter(2_000);
    assertThat(deletes()).isBetween(1L, KEYS / 2L);

    roundTrips(50, "n1 n2");

    assertThat(deletes()).isEqualTo(KEYS);
  }

  @Test
  void tombstonesAreCollectedAfterTheLastDelete() throws ReflectiveOperationException {
    expireAfter(2_000);
    roundTrips(1, "n1 n2");
    execute("tick 20 ms");
    assertThat(deletes()).isLessThan(KEYS);
    assertThat(node("n0").state().tombstoneFloor()).isLessThanOrEqualTo(KEYS);

    execute("run 1000 ms");

    assertThat(deletes()).isEqualTo(KEYS);
    assertThat(node("n0").state().store().tombstones()).isZero();
    assertThat(node("n1").state().store().tombstones()).isZero();
  }

  @Test
  void deletesWaitForTheNextTickWhileClientsWrite() throws ReflectiveOperationException {
    expireAfter(100);
    long atTick = deletes();

    roundTrips(50, "n1 n2");
    assertThat(deletes()).isEqualTo(atTick);

    execute("tick 20 ms");
    assertThat(deletes()).isGreaterThan(atTick);
  }

  @Test
  void waitingWriteIsServedInTheStepThatDeletesItsKey() throws ReflectiveOperationException {
    fillUntilJustBeforeExpiry(2_000);
    Key key = Key.of("k120");
    byte[] next = {1};
    var change = new Change(key, next, new Condition(null, EntityTags.ANY), 0);
    long endNanos = story.nowNanos() + MINUTE_NANOS;
    var write =
        new WaitingWrite(
            TestRequests.write(List.of(change), null, 1, 0, Waiter.NONE),
            new WaitingWrite.Options(0, endNanos, endNanos, 0, MINUTE_NANOS),
            Writes.IGNORING_LISTENER);
    node("n0").clients().enqueue(write, story.nowNanos());
    execute("stall the disk of n0", "tick 60 ms", "deliver");
    assertThat(node("n0").store().newest(key)).extracting(Entry::value).isEqualTo(new byte[] {'v'});

    // A single step confirms the first deletes, and so appends the next ones.
    node("n0").onPersisted(story.node("n0").disk.position(), story.nowNanos());

    assertThat(node("n0").store().newest(key)).extracting(Entry::value).isEqualTo(next);
  }

  @Test
  void deletesDoNotRunFarAheadOfAFollowerThatTheyDoNotNeed() throws ReflectiveOperationException {
    expireAfter(2_000);
    long atTick = deletes();

    roundTrips(50, "n1");

    assertThat(deletes()).isBetween(atTick + 1, 5 * atTick);
  }
}
