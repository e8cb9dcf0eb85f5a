package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A value expires while the leader cannot log its delete. */
final class ExpiryOnAFullDiskTest extends StoryFixture {

  @Test
  void outageBeginsAtOnce() throws ReflectiveOperationException {
    execute("start n0 n1 n2");
    assertThat(node("n0").store().outages().isOngoing()).isFalse();

    execute("fill the disk of n0", "run 20 ms");

    assertThat(node("n0").store().outages().isOngoing()).isTrue();
  }

  @Test
  void deleteWaitsUntilTheDiskHasSpace() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put ttl=100 a=1 at n0", "deliver");

    execute("fill the disk of n0", "run 500 ms");
    assertThat(node("n0").state().lastVersion()).isEqualTo(1);

    execute("repair the disk of n0", "run 500 ms");
    assertThat(node("n0").state().lastVersion()).isEqualTo(2);
  }
}
