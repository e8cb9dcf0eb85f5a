package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Writes and leases with a grace period. */
@Timeout(60)
final class GraceTest extends AgainstFakeNode {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Operation PUT = Operation.put("k", "v").ttl(SECOND).grace(MINUTE);

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(10);
    }
  }

  /** Confirms all writes, and returns this value to all reads. */
  private void serve(String value) {
    node.when(request -> !isRead(request), 200, FakeNode.WRITTEN);
    node.when(
        GraceTest::isRead, 200, "{'key':'name','value':'" + value + "','epoch':1,'version':7}");
  }

  private static boolean isRead(FakeNode.Received request) {
    return request.target().contains("consistency=");
  }

  private static boolean setsTtl(FakeNode.Received request) {
    return request.target().contains("ttl=");
  }

  /** The value that the lease has written to its key. */
  private String owner() {
    return node.requests().get(0).body();
  }

  private void refuseAll(int status) {
    node.when(request -> true, status, "{'detail':'refused','outcome':'not_applied'}");
  }

  private Lease leaseInAnOutage() throws InterruptedException {
    serve("");
    Lease lease = client.lease("name", SECOND, MINUTE);
    refuseAll(503);
    await(() -> !lease.isAlive());
    return lease;
  }

  @Test
  void writeAndBatchSendTheGracePeriod() {
    serve("");
    client.write(PUT.ifAbsent());
    client.batch(List.of(PUT));
    assertThat(node.requests().get(0).target()).contains("ttl=1s&grace=60s");
    assertThat(node.requests().get(1).body()).contains("\"ttl\":\"1s\",\"grace\":\"60s\"");
  }

  @Test
  void graceGoesWithItsTimeToLive() {
    assertThatThrownBy(() -> PUT.keepTtl().grace(MINUTE)).hasMessageContaining("call ttl first");
    assertThat(PUT.lease("name").item.toRequest().target()).doesNotContain("grace");
    assertThat(PUT.keepTtl().item.toRequest().target()).doesNotContain("grace");
    assertThatThrownBy(() -> PUT.keepTtl().replacing(Operation.delete("k")))
        .hasMessageContaining("no time to live to keep");
    assertThat(PUT.keepTtl().replacing(PUT).item.toRequest().target()).contains("grace=60s");
  }

  @Test
  void leaseIsAliveAgainAfterAnOutageAndEndsWhenTheClusterSaysSo() throws Exception {
    Lease lease = leaseInAnOutage();
    serve(owner());
    await(lease::isAlive);
    assertThat(node.requests()).allMatch(request -> isRead(request) || setsTtl(request));

    serve("another");
    node.when(GraceTest::setsTtl, 412, "{'detail':'replaced','outcome':'not_applied'}");
    lease.ended().get();
    assertThat(lease.isAlive()).isFalse();
  }

  @Test
  void leaseEndsWhenAccessToItIsDenied() throws Exception {
    Lease lease = leaseInAnOutage();
    refuseAll(403);
    lease.ended().get();
  }

  @Test
  void leaseInDoubtTakesKeysAndIsDeletedOnClose() throws Exception {
    Lease lease = leaseInAnOutage();
    node.when(request -> !isRead(request) && !setsTtl(request), 200, FakeNode.WRITTEN);
    lease.put("key", "value");
    lease.close();
    assertThat(node.requests())
        .anyMatch(request -> !setsTtl(request) && !request.header("If-Match").isEmpty());
  }

  @Test
  void transactionThatKeepsTheLifetimeOfAnAbsentKeyFailsWithoutASecondRun() {
    node.thenProblem(412, "not_applied").then(200, FakeNode.WRITTEN);
    assertThatThrownBy(
            () ->
                client.transact(
                    transaction -> {
                      transaction.write(PUT.keepTtl());
                      return true;
                    }))
        .isInstanceOf(ConditionFailedException.class)
        .hasMessageContaining("no time to live to keep");
    assertThat(node.requests()).hasSize(1);
  }
}
