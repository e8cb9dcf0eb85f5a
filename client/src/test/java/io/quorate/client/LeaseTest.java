package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lease whose cluster misbehaves. */
@Timeout(60)
final class LeaseTest extends AgainstFakeNode {
  @Test
  @Tag("slow")
  void leaseEndsByTheClientsClockWhenItIsCutOff() {
    node.then(200, FakeNode.WRITTEN);
    Lease lease = client.lease("name", Duration.ofSeconds(3));
    node.close();
    lease.ended().join();
    assertThat(lease.isAlive()).isFalse();
    assertThatThrownBy(() -> lease.put("key", "value"))
        .isInstanceOf(ConditionFailedException.class);
  }

  @Test
  void closeSparesAnotherLeaseOfTheSameName() {
    node.then(200, FakeNode.WRITTEN)
        .thenProblem(412, "not_applied")
        .then(200, "{'key':'name','value':'another','epoch':1,'version':8}");
    client.lease("name", Duration.ofHours(1)).close();
    assertThat(node.requests()).hasSize(3);
  }

  @Test
  void missingLeaseDoesNotRuleOutAnEarlierAttempt() {
    node.thenProblem(503, "unknown")
        .then(412, "{'detail':'none','outcome':'not_applied','code':'no_such_lease'}");
    Operation put = Operation.put("key", "value").lease("name").ifMatch(new Revision(1, 1));
    assertThatThrownBy(() -> client.write(put)).isInstanceOf(UnknownOutcomeException.class);
  }
}
