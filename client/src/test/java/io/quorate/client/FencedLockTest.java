package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock whose cluster misbehaves. */
final class FencedLockTest {
  private static final String ABSENT = "{'detail':'no such key'}";

  private final FakeNode node = new FakeNode();
  private final QuorateClient client = QuorateClient.connect(node.url());

  @AfterEach
  void close() {
    client.close();
    node.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 503})
  @Tag("slow")
  void lockEndsByItselfWhenItCannotBeRenewed(int status) throws InterruptedException {
    node.then(404, ABSENT).then(200, FakeNode.WRITTEN).thenProblem(status, "not_applied");
    FencedLock lock = client.lock("name", Duration.ofSeconds(3));
    assertThat(lock.token()).isEqualTo(7);
    lock.ended().join();
    assertThat(lock.isHeld()).isFalse();
  }

  @Test
  void fencedWriteFailsOnceAnotherClientHasTheLock() throws InterruptedException {
    node.then(404, ABSENT)
        .then(200, FakeNode.WRITTEN)
        .then(412, "{'detail':'own condition','outcome':'not_applied','item':2}")
        .then(412, "{'detail':'taken','outcome':'not_applied','item':1}")
        .then(200, "{'key':'name','value':'another','epoch':1,'version':8}");
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    assertThatThrownBy(() -> lock.write(Operation.delete("k").ifPresent()))
        .isInstanceOfSatisfying(
            ConditionFailedException.class, failed -> assertThat(failed.index()).isZero());
    assertThat(lock.isHeld()).isTrue();
    assertThatThrownBy(() -> lock.write(Operation.delete("k")))
        .isInstanceOf(LockLostException.class);
    assertThat(lock.ended()).isDone();
    lock.close();
    assertThat(node.requests()).as("the other client's lock is not deleted").hasSize(5);
  }
}
