package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.BatchResult;
import io.quorate.client.ConditionFailedException;
import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.Lease;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The client's counters, batches and transactions. A call of the client within a function is a
 * rival's write.
 */
@Timeout(120)
@Tag("slow")
final class ClientTransactionsTest {
  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension();

  private final QuorateClient client = QUORATE.client();
  private final AtomicInteger attempts = new AtomicInteger();

  @BeforeEach
  void reset() {
    client.batch(
        List.of(Operation.put("a", "50"), Operation.put("b", "50"), Operation.delete("c")));
  }

  private static long number(Optional<KeyValue> entry) {
    return Long.parseLong(entry.orElseThrow().text());
  }

  /** Reads both accounts, with a transfer in between on the first attempt. */
  private long disturbedTotal(Transaction tx) {
    long a = number(tx.get("a"));
    if (attempts.incrementAndGet() == 1) {
      client.batch(List.of(Operation.add("a", -10), Operation.add("b", 10)));
    }
    assertThat(number(tx.get("a"))).isEqualTo(a);
    return a + number(tx.get("b"));
  }

  @Test
  void batchReturnsEarlierValuesAndSums() {
    Optional<KeyValue> before = client.get("a");
    BatchResult result =
        client
            .async()
            .execute(
                List.of(
                    Operation.add("a", 5),
                    Operation.get("a"),
                    Operation.get("c"),
                    Operation.check("b")),
                Quorum.ALL)
            .join();
    assertThat(result.sum(0)).isEqualTo(55);
    assertThat(result.value(1)).isEqualTo(before);
    assertThat(result.value(2)).isEmpty();
    assertThat(result.write().orElseThrow().revision())
        .isEqualTo(client.get("a").orElseThrow().revision());
    assertThat(client.execute(List.of(Operation.check("c").ifAbsent())).write()).isEmpty();
    assertThatThrownBy(() -> client.execute(List.of(Operation.get("a"), Operation.check("c"))))
        .isInstanceOfSatisfying(
            ConditionFailedException.class, failed -> assertThat(failed.index()).isOne());
  }

  @Test
  void getAllKeepsOrderBytesAndExpiry() {
    client.write(Operation.put("b", new byte[] {-1}).ttl(Duration.ofHours(1)));
    List<KeyValue> found =
        List.copyOf(client.async().getAll(List.of("b", "c", "a", "b")).join().values());
    assertThat(found).containsExactly(client.get("b").orElseThrow(), client.get("a").orElseThrow());
    assertThat(found.get(0).expiresAt()).isPresent();
    assertThat(client.getAll(List.of())).isEmpty();
  }

  @Test
  void incrementAcceptsWhitespaceKeepsItsOrderAndNamesBadNumbers() {
    client.write(Operation.put("a", " 5\n").ttl(Duration.ofHours(1)));
    var sums =
        IntStream.range(0, 3)
            .mapToObj(i -> client.async().increment("a", 1, Quorum.DEFAULT))
            .toList();
    assertThat(sums).map(CompletableFuture::join).containsExactly(6L, 7L, 8L);
    assertThat(client.get("a").orElseThrow().expiresAt()).isPresent();
    assertThatThrownBy(() -> client.increment("a", Long.MAX_VALUE))
        .isInstanceOf(ArithmeticException.class);
    client.put("a", "text");
    assertThatThrownBy(client.async().increment("a", 1, Quorum.DEFAULT)::join)
        .hasCauseInstanceOf(NumberFormatException.class);
  }

  @Test
  void lockIsReleasedAfterAWriteWithChecks() throws InterruptedException {
    try (FencedLock lock = client.lock("c", Duration.ofMinutes(1))) {
      lock.write(Operation.check("a"), Operation.add("b", 1));
    }
    assertThat(client.get("c")).isEmpty();
    assertThat(number(client.get("b"))).isEqualTo(51);
  }

  @Test
  void transactionReadsItsOwnWritesWhichOthersDoNotSee() {
    Transaction ended =
        client
            .async()
            .transact(
                tx -> {
                  tx.write(Operation.put("c", "1").ttl(Duration.ofHours(1)));
                  tx.write(Operation.put("c", "2").keepTtl());
                  tx.delete("a");
                  assertThat(tx.getAll(List.of("a", "b", "c")).values())
                      .map(KeyValue::text)
                      .containsExactly("50", "2");
                  assertThat(client.get("c")).isEmpty();
                  return tx;
                },
                Quorum.DEFAULT)
            .join();
    assertThat(client.get("a")).isEmpty();
    assertThat(client.get("c").orElseThrow().expiresAt()).isPresent();
    assertThatThrownBy(() -> ended.put("a", "late")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void keyThatWasAbsentIsChecked() {
    client.transact(
        tx -> {
          if (tx.get("c").isEmpty()) {
            client.put("c", "rival");
            tx.delete("a");
          }
          return null;
        });
    assertThat(client.get("a")).isPresent();
  }

  @Test
  void readOnlyFunctionReturnsOneMoment() {
    assertThat(client.transact(this::disturbedTotal)).isEqualTo(100);
    assertThat(attempts).hasValue(2);
  }

  @Test
  void onlyAnExceptionAfterConsistentReadsIsThrown() {
    assertThatThrownBy(
            () ->
                client.transact(
                    tx -> {
                      tx.put("c", "discarded");
                      throw new IllegalStateException("total " + disturbedTotal(tx));
                    }))
        .hasMessage("total 100");
    assertThat(client.get("c")).isEmpty();
  }

  @Test
  void counterEndsWithItsLease() {
    try (Lease lease = client.lease("c", Duration.ofHours(1))) {
      client.write(Operation.add("a", 1).lease(lease));
      assertThat(client.increment("a", 1)).isEqualTo(52);
    }
    assertThat(client.get("a")).isEmpty();
  }

  @Test
  void transactionReadsAndLeasesAsManyKeysAsABatchTakes() {
    List<String> keys = IntStream.range(0, 1_000).mapToObj(i -> "claims/" + i).toList();
    try (Lease lease = client.lease("c", Duration.ofHours(1))) {
      client.transact(
          tx -> {
            tx.getAll(keys);
            keys.forEach(key -> tx.write(Operation.put(key, "v").lease(lease)));
            return true;
          });
      assertThat(client.list("claims/")).hasSize(1_000);
    }
  }

  @Test
  void missingLeaseFromAStaleReadIsAConflict() {
    client.transact(
        tx -> {
          boolean stale = tx.get("b").orElseThrow().text().equals("50");
          if (attempts.incrementAndGet() == 1) {
            client.put("b", "51");
          }
          Operation put = Operation.put("a", tx.get("a").orElseThrow().value());
          tx.write(stale ? put.lease("c") : put);
          return true;
        });
    assertThat(attempts).hasValue(2);
  }

  @Test
  void endedLeaseAttachesNothingToItsSuccessor() throws InterruptedException {
    Lease ended = client.lease("c", Duration.ofHours(1));
    Operation stale = Operation.put("a", "stale").lease(ended).ifPresent();
    Operation unconditional = Operation.put("a", "stale").lease(ended);
    ended.close();
    try (Lease successor = client.lease("c", Duration.ofHours(1));
        FencedLock lock = client.lock("lock", Duration.ofHours(1))) {
      successor.put("a", "successor");
      List<Runnable> writes =
          List.of(
              () -> client.write(stale),
              () -> client.write(Operation.add("n", 1).lease(ended)),
              () -> client.batch(List.of(Operation.delete("b"), stale)),
              () -> lock.write(stale),
              () ->
                  client.transact(
                      tx -> {
                        tx.write(unconditional);
                        tx.write(Operation.put("a", "again").keepTtl());
                        return tx.get("b");
                      }));
      for (Runnable write : writes) {
        assertThatThrownBy(write::run)
            .isInstanceOfSatisfying(
                ConditionFailedException.class,
                failed -> assertThat(failed.isLeaseMissing()).isTrue());
      }
      assertThatThrownBy(client.async().write(stale)::join)
          .hasCauseInstanceOf(ConditionFailedException.class);
      assertThat(client.get("a").orElseThrow().text()).isEqualTo("successor");
    }
  }

  @Test
  void missingLeaseIsNoConflict() {
    assertThatThrownBy(
            () ->
                client.transact(
                    tx -> {
                      tx.write(Operation.put("a", tx.get("a").orElseThrow().value()).lease("c"));
                      return attempts.incrementAndGet();
                    }))
        .isInstanceOf(ConditionFailedException.class);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void concurrentTransfersLoseNothing() {
    Runnable transfer =
        () ->
            client.transact(
                tx -> {
                  tx.put("a", Long.toString(number(tx.get("a")) - 1));
                  tx.put("b", Long.toString(number(tx.get("b")) + 1));
                  return null;
                });
    IntStream.range(0, 16)
        .mapToObj(i -> CompletableFuture.runAsync(transfer, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(client.getAll(List.of("a", "b")).values())
        .map(KeyValue::text)
        .containsExactly("34", "66");
  }
}
