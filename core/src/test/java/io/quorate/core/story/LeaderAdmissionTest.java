package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a leader does at the moment at which it admits a write. */
final class LeaderAdmissionTest extends StoryFixture {

  @Test
  void expiryWaitsUntilTheDiskHasSpace() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put ttl=100 a=1 at n0", "deliver");

    execute("fill the disk of n0", "run 500 ms");
    assertThat(node("n0").state().lastVersion()).isEqualTo(1);

    execute("repair the disk of n0", "run 500 ms");
    assertThat(node("n0").state().lastVersion()).isEqualTo(2);
  }

  @Test
  void smallQuorumLowersTheMinimumWithoutWaitingForATick() throws ReflectiveOperationException {
    execute("choose automatic quorums", "start n0 n1 n2 n3 n4", "run 5000 ms");
    assertThat(node("n0").state().policy().minimum()).isEqualTo(2);

    execute("put a=1 w=1 at n0");

    assertThat(node("n0").state().policy().minimum()).isOne();
  }
}
