package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client repeats, and what it reports about a write. */
final class WriteOutcomeTest extends AgainstFakeNode {
  private static final String NO_SEQUENCES =
      "{'detail':'off','code':'sequence_unsupported','outcome':'not_applied'}";

  WriteOutcomeTest() {
    node.status = "'role':'leader','sequenced_writes':true";
  }

  private List<String> idempotencyKeys() {
    return node.requests().stream().map(request -> request.header("Idempotency-Key")).toList();
  }

  @Test
  void writeIsRepeatedWithOneKeyUntilItIsConfirmed() {
    node.then(FakeNode.HANG_UP, "")
        .thenProblem(503, "unknown")
        .thenProblem(504, "unconfirmed")
        .then(502, "proxy")
        .then(200, FakeNode.WRITTEN);
    assertThat(client.write(Operation.put("k", "v"), Quorum.ALL).revision())
        .isEqualTo(new Revision(1, 7));
    assertThat(idempotencyKeys())
        .hasSize(5)
        .containsOnly(idempotencyKeys().get(0))
        .doesNotContain("");
    assertThat(node.requests()).allMatch(request -> request.target().startsWith("/v1/kv/k?w=all&"));
    client.put("k", "v");
    assertThat(Set.copyOf(idempotencyKeys())).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"400, RejectedException", "507, RejectedException", "412, ConditionFailedException"})
  void refusalIsFinalUnlessAnEarlierAttemptIsInDoubt(int status, String type) {
    node.thenProblem(status, "not_applied")
        .then(FakeNode.HANG_UP, "")
        .thenProblem(status, "not_applied");
    Operation create = Operation.put("k", "v").ifAbsent();
    assertThatThrownBy(() -> client.write(create))
        .matches(failure -> failure.getClass().getSimpleName().equals(type))
        .hasMessage("problem " + status);
    assertThatThrownBy(() -> client.write(create)).isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void outdatedRevisionSettlesTheDoubt() {
    node.then(FakeNode.HANG_UP, "")
        .then(412, "{'detail':'outdated','outcome':'not_applied','item':2}");
    var batch = List.of(Operation.delete("a"), Operation.delete("b").ifMatch(new Revision(1, 1)));
    assertThatThrownBy(() -> client.batch(batch))
        .isInstanceOfSatisfying(
            ConditionFailedException.class, failed -> assertThat(failed.index()).isEqualTo(1));
  }

  @ParameterizedTest
  @CsvSource({"not_applied, UnavailableException", "unknown, UnknownOutcomeException"})
  @Tag("slow")
  void deadlineReportsWhatIsKnown(String outcome, String type) {
    node.thenProblem(503, outcome).thenProblem(503, "not_applied");
    try (QuorateClient brief =
        QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(2)).build()) {
      assertThatThrownBy(() -> brief.put("k", "v"))
          .matches(failure -> failure.getClass().getSimpleName().equals(type));
    }
  }

  @Test
  void writeWithoutAKeyIsNeverRepeatedInDoubt() {
    node.then(409, NO_SEQUENCES)
        .then(429, "{'detail':'full','outcome':'not_applied','code':'too_many_idempotency_keys'}")
        .then(FakeNode.HANG_UP, "");
    assertThatThrownBy(() -> client.put("k", "v")).isInstanceOf(UnknownOutcomeException.class);
    assertThat(idempotencyKeys()).hasSize(3).endsWith("");
  }

  private static String sequenceRefusal(String reason) {
    return "{'detail':'refused','outcome':'not_applied','time_ms':5000000000000,'code':'sequence_"
        + reason
        + "'}";
  }

  @Test
  void expiredSequenceIsRestampedOnlyIfNoCopyIsInDoubt() {
    node.then(409, sequenceRefusal("expired"))
        .then(FakeNode.HANG_UP, "")
        .then(409, sequenceRefusal("expired"))
        .then(200, FakeNode.WRITTEN);
    assertThatThrownBy(() -> client.put("k", "v")).isInstanceOf(UnknownOutcomeException.class);
    assertThat(idempotencyKeys().get(1))
        .contains(" seq=2 time=5000000")
        .isEqualTo(idempotencyKeys().get(2));
  }

  @Test
  void mixedClusterGetsARandomKey() {
    node.then(409, sequenceRefusal("unsupported")).then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(idempotencyKeys().get(1)).isNotEmpty().doesNotContain(" ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'sequenced_writes':false"})
  void clusterWithoutSequencesIsSentNoneThatCouldBeLeftInDoubt(String field) {
    node.status = "'role':'leader'" + field;
    node.then(FakeNode.HANG_UP, "").then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(idempotencyKeys().get(0)).doesNotContain(" ").isEqualTo(idempotencyKeys().get(1));
  }

  @Test
  @Timeout(60)
  void sequencesBeginOnceTheStatusReportsThem() {
    node.status = "'role':'leader','sequenced_writes':false";
    node.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    node.status = "'role':'leader','sequenced_writes':true";
    while (!idempotencyKeys().get(0).startsWith("client=")) {
      node.all.clear();
      client.put("k", "v");
    }
  }

  @Test
  void sequenceInDoubtIsKeptWhileItIsUnsupported() {
    node.then(FakeNode.HANG_UP, "")
        .then(409, sequenceRefusal("unsupported"))
        .then(409, NO_SEQUENCES)
        .then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(Set.copyOf(idempotencyKeys())).hasSize(1);
  }

  @Test
  void fencedWriteWithoutAKeyIsRepeatedButNeverAppliedTwice() throws InterruptedException {
    node.then(200, FakeNode.WRITTEN)
        .then(409, NO_SEQUENCES)
        .then(429, "{'detail':'full','outcome':'not_applied','code':'too_many_idempotency_keys'}")
        .then(FakeNode.HANG_UP, "")
        .thenProblem(412, "not_applied")
        .then(200, FakeNode.WRITTEN);
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    assertThatThrownBy(() -> lock.write(Operation.delete("k")))
        .isInstanceOf(UnknownOutcomeException.class)
        .hasMessageContaining("a retry was refused");
    assertThat(lock.isHeld()).isTrue();
  }

  @Test
  void fencedWriteInDoubtIsNotAppliedIfItsRetryFindsTheLockLost() throws InterruptedException {
    node.then(200, FakeNode.WRITTEN);
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    loseResponseAndLock();
    assertThatThrownBy(() -> lock.write(Operation.delete("k")))
        .isInstanceOf(LockLostException.class);
  }

  @Test
  void fencedWriteStaysInDoubtIfALateAcquisitionCouldRestoreTheLock() throws InterruptedException {
    node.then(FakeNode.HANG_UP, "")
        .then(404, "{'detail':'absent','code':'no_such_key'}")
        .then(200, FakeNode.WRITTEN);
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    loseResponseAndLock();
    assertThatThrownBy(() -> lock.write(Operation.delete("k")))
        .isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void fencedWritesThatCheckTheRevisionDoNotOutdateEachOther() throws InterruptedException {
    int threads = 16;
    for (int version = 1; version <= 1 + threads; version++) {
      node.then(200, "{'epoch':1,'version':" + version + ",'acks':1,'required':1}");
    }
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    Callable<WriteResult> write = () -> lock.write(Operation.check("k").ifAbsent());
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      assertThat(pool.invokeAll(Collections.nCopies(threads, write))).hasSize(threads);
    } finally {
      pool.shutdown();
    }
    assertThat(node.requests())
        .filteredOn(request -> request.target().startsWith("/v1/batch"))
        .extracting(FakeNode.Received::body)
        .hasSize(threads)
        .doesNotHaveDuplicates();
  }

  private void loseResponseAndLock() {
    AtomicBoolean first = new AtomicBoolean(true);
    node.when(request -> true, 404, "{'detail':'absent','code':'no_such_key'}");
    node.when(
        request -> request.target().startsWith("/v1/batch"),
        412,
        "{'detail':'taken','outcome':'not_applied','item':1}");
    node.when(request -> first.getAndSet(false), FakeNode.HANG_UP, "");
  }

  @Test
  void interruptEndsACall() {
    node.thenProblem(503, "not_applied");
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> client.put("k", "v")).isInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void futureFailsWithTheSameType() {
    node.thenProblem(412, "not_applied");
    assertThatThrownBy(() -> client.async().delete("k").join())
        .hasCauseInstanceOf(ConditionFailedException.class);
  }

  @Test
  void onlyANodeCanSayThatAKeyIsAbsent() {
    node.then(404, "{'detail':'absent','code':'no_such_key'}").then(403, "a proxy's page");
    assertThat(client.get("../a b?")).isEmpty();
    assertThatThrownBy(() -> client.get("..")).isInstanceOf(RejectedException.class);
    assertThat(node.requests())
        .extracting(request -> request.target().split("[?]", 2)[0])
        .containsExactly("/v1/kv/..%2Fa%20b%3F", "/v1/kv/%2E%2E");
  }
}
