package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static io.quorate.core.kv.WriteLists.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.ItemDigests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteRequest.Idempotency;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the receipt of a list proves, and what it may cost. */
final class ListRetryTest {

  private static final Change ADD =
      Change.of(new Operation.Add(4711, 0), Key.of("a/balance"), Condition.NONE);

  private final ScriptedCluster cluster =
      new ScriptedCluster(1, new TestLimits().storeBytes(20_000).receiptReserveBytes(10_000));

  /** Makes each attempt differ from the others, as their content does. */
  private long attempts;

  private Idempotency id(String key, String prefix, List<Change> items) {
    var ofBatch = TestRequests.idempotency(key, new Receipt.Fingerprint(++attempts, 0));
    return ofBatch.ofList(items, Key.of(prefix));
  }

  private RecordingWaiter send(String prefix, Change... items) {
    return cluster.list(1, id("id", prefix, List.of(items)), List.of(items));
  }

  private static void assertReplayed(RecordingWaiter retry) {
    assertThat(retry.results)
        .singleElement()
        .satisfies(r -> assertThat(r.sums()).containsExactly(4711L));
  }

  private static void assertRefused(RecordingWaiter request, Refusal.Kind kind) {
    assertThat(request.refusals).extracting(Refusal::kind).containsExactly(kind);
  }

  @Test
  void sumsOfWithdrawnItemsGoOnlyToASenderThatMayReadThem() {
    send("a/", put("a/k"), ADD);

    assertReplayed(send("a/", NOTHING, NOTHING));
    assertReplayed(send("", put("a/k"), NOTHING));
    assertRefused(send("b/", NOTHING, NOTHING), Refusal.Kind.OTHER_PAYLOAD);
  }

  @Test
  void storedReceiptWithoutDigestsKeepsRetriesWorkingAndSumsPrivate() {
    List<Change> items = List.of(put("a/k"), ADD);
    Idempotency id = id("id", "", items);
    cluster.list(1, new Idempotency(id.id(), id.fingerprint(), id.timeMillis(), null), items);

    assertReplayed(send("", put("a/k"), NOTHING));
    assertRefused(send("b/", NOTHING, NOTHING), Refusal.Kind.OTHER_PAYLOAD);
    assertRefused(send("", NOTHING), Refusal.Kind.OTHER_PAYLOAD);
  }

  @Test
  void backupHasTheDigests() {
    send("", put("a/k"), ADD);

    assertThat(cluster.leader.store().copy(Long.MAX_VALUE))
        .toIterable()
        .anyMatch(mutation -> mutation.attributes().hasItemDigests());
  }

  @Test
  void digestsNeverChangeBecauseTheyAreStored() {
    List<Change> items = List.of(put("a/k"), NOTHING, delete("a/k"), ADD);

    assertThat(id("id", "a/", items).itemDigests())
        .isEqualTo(new ItemDigests(-1523137388, new int[] {-585526674, 0, 1536494877, -738652396}));
  }

  @Test
  void receiptsWithSumsStayWithinTheReserveOfAFullStore() {
    List<Change> adds = new ArrayList<>();
    for (int key = 0; key < 100; key++) {
      adds.add(Change.of(new Operation.Add(0, 0), Key.of("n" + key), Condition.NONE));
    }
    cluster.write(1, LATE, adds.toArray(Change[]::new));

    RecordingWaiter last = new RecordingWaiter();
    for (int batch = 0; batch < 20; batch++) {
      last = new RecordingWaiter();
      var id = TestRequests.idempotency("batch" + batch, new Receipt.Fingerprint(batch, 0));
      cluster
          .leader
          .clients()
          .propose(TestRequests.write(adds, id, 1, LATE, last), cluster.nowNanos());
      cluster.deliver();
    }

    assertRefused(last, Refusal.Kind.TOO_MANY_RECEIPTS);
    assertThat(cluster.leader.store().sizeBytes()).isBetween(20_001L, 30_000L);
  }
}
