package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.RequestId.Text;
import io.quorate.core.data.Revision;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReceiptsTest {

  private static final long RETENTION_MILLIS = 600;

  private final Receipts receipts = new Receipts();

  @Test
  void receiptIsKeptWithoutTheValueOfItsWrite() {
    receipts.add(appended("id", 1, 7, 100));
    Mutation kept = Objects.requireNonNull(receipts.find(new Text("id")));
    assertThat(kept.revision()).isEqualTo(new Revision(1, 7));
    assertThat(kept.value()).isNull();
    assertThat(kept.isDelete()).isFalse();
    assertThat(receipts.find(new Text("other"))).isNull();
  }

  @Test
  void newerOfTwoReceiptsWithTheSameIdIsKept() {
    receipts.add(appended("id", 2, 3, 100));
    receipts.add(appended("id", 1, 9, 500));
    assertThat(receipts.all()).extracting(Mutation::revision).containsExactly(new Revision(2, 3));
    receipts.add(appended("id", 2, 4, 50));
    assertThat(receipts.all()).extracting(Mutation::revision).containsExactly(new Revision(2, 4));
    receipts.forgetThrough(4);
    assertThat(receipts.size()).isZero();
    assertThat(receipts.oldest()).isNull();
  }

  @Test
  void receiptsAreCountedWithTheMemoryTheyTake() {
    receipts.add(appended("id", 1, 1, 100));
    long one = receipts.sizeBytes();
    assertThat(one).isGreaterThan(300);
    receipts.add(appended("id", 1, 2, 100));
    assertThat(receipts.sizeBytes()).as("replaces the older receipt").isEqualTo(one);
    receipts.add(appended("longer", 1, 3, 100));
    assertThat(receipts.sizeBytes()).isGreaterThan(2 * one);
    receipts.forgetThrough(3);
    assertThat(receipts.sizeBytes()).isZero();
  }

  @Test
  void replacedReceiptIsSubtractedWithItsOwnSize() {
    Receipt plain = new Receipt(new Text("id"), new Receipt.Fingerprint(1, 2), 1, 100);
    Receipt withSum =
        new Receipt(plain.id(), plain.fingerprint(), 1, 100, List.of(7L), List.of(), null);
    receipts.add(write(plain, 1, 1));
    long plainBytes = receipts.sizeBytes();

    receipts.add(write(withSum, 1, 2));
    assertThat(receipts.sizeBytes()).isEqualTo(plainBytes + withSum.itemBytes());
    receipts.add(write(plain, 1, 3));
    assertThat(receipts.sizeBytes()).isEqualTo(plainBytes);
  }

  @Test
  void receiptsAreForgottenByVersionAndNotByOrderOfArrival() {
    receipts.add(appended("newer", 2, 8, 100));
    receipts.add(appended("older", 1, 5, 900));
    receipts.add(appended("between", 2, 7, 100));
    assertThat(receipts.all()).extracting(Mutation::version).containsExactly(5L, 7L, 8L);
    receipts.forgetThrough(4);
    assertThat(receipts.size()).isEqualTo(3);
    receipts.forgetThrough(7);
    assertThat(receipts.find(new Text("older"))).isNull();
    assertThat(receipts.find(new Text("between"))).isNull();
    assertThat(receipts.find(new Text("newer"))).isNotNull();
  }

  @Test
  void mutationWithoutReceiptAddsNone() {
    receipts.add(Writes.mutation("k", "v", 1, 1));
    assertThat(receipts.size()).isZero();
  }

  @Test
  void retainKeepsOnlyTheNamedReceipts() {
    receipts.add(appended("a", 1, 1, 100));
    receipts.add(appended("b", 1, 2, 100));
    receipts.retain(Set.of(new Text("b")));
    assertThat(receipts.all()).extracting(Mutation::version).containsExactly(2L);
    receipts.forgetThrough(2);
    assertThat(receipts.size()).isZero();
  }

  @Test
  void receiptsWithTheSameRevisionAreRemovedIndependently() {
    receipts.add(appended("stale", 1, 1, 100));
    receipts.put(appended("current", 1, 1, 100));
    receipts.retain(Set.of(new Text("current")));
    assertThat(receipts.find(new Text("stale"))).isNull();
    assertThat(receipts.all()).containsExactly(receipts.find(new Text("current")));
    receipts.forgetThrough(1);
    assertThat(receipts.sizeBytes()).isZero();
  }

  @Test
  void leaderForgetsItsReceiptsExactlyWhenTheyExpire() {
    ReceiptTimes times = new ReceiptTimes(receipts, RETENTION_MILLIS, 1_000);
    receipts.add(appended("early", 1, 1, 1_010));
    receipts.add(appended("late", 1, 2, 1_011));
    times.forget(1_609);
    assertThat(receipts.size()).isEqualTo(2);
    times.forget(1_610);
    assertThat(receipts.find(new Text("early"))).isNull();
    assertThat(receipts.find(new Text("late"))).isNotNull();
  }

  @Test
  void newestInheritedReceiptIsKeptItsFullTimeWhateverTheOldClock() {
    for (long clockMillis : new long[] {-1_000_000, 0, 1_000_000}) {
      receipts.retain(Set.of());
      receipts.add(appended("older", 1, 1, clockMillis + 500));
      receipts.add(appended("newest", 1, 2, clockMillis + 800));
      ReceiptTimes times = new ReceiptTimes(receipts, RETENTION_MILLIS, 1_000);
      times.forget(1_000 + RETENTION_MILLIS - 301);
      assertThat(receipts.size()).isEqualTo(2);
      times.forget(1_000 + RETENTION_MILLIS - 300);
      assertThat(receipts.find(new Text("older"))).isNull();
      times.forget(1_000 + RETENTION_MILLIS - 1);
      assertThat(receipts.find(new Text("newest"))).isNotNull();
      times.forget(1_000 + RETENTION_MILLIS);
      assertThat(receipts.size()).isZero();
    }
  }

  @Test
  void newestReceiptOfAnEpochIsDatedByTheOldestOfTheNext() {
    receipts.add(appended("first", 1, 1, 7_000_000));
    receipts.add(appended("second", 1, 2, 7_000_050));
    receipts.add(appended("third", 4, 3, 20));
    receipts.add(appended("fourth", 4, 4, 220));
    ReceiptTimes times = new ReceiptTimes(receipts, RETENTION_MILLIS, 1_000);
    times.forget(1_000 - 200 - 50 + RETENTION_MILLIS - 1);
    assertThat(receipts.size()).isEqualTo(4);
    times.forget(1_000 - 200 - 50 + RETENTION_MILLIS);
    assertThat(receipts.size()).isEqualTo(3);
    times.forget(1_000 - 200 + RETENTION_MILLIS);
    assertThat(receipts.all()).extracting(Mutation::version).containsExactly(4L);
  }

  private static Mutation appended(String id, long epoch, long version, long appendedMillis) {
    Receipt receipt =
        new Receipt(new RequestId.Text(id), new Receipt.Fingerprint(1, 2), 1, appendedMillis);
    return write(receipt, epoch, version);
  }

  private static Mutation write(Receipt receipt, long epoch, long version) {
    Attributes attributes = new Attributes(1, 0, false, 0, receipt, false);
    return new Mutation(Key.of("k"), new byte[] {1}, epoch, version, attributes);
  }
}
