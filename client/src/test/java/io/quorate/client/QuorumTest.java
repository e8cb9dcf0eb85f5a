package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How {@link Quorum#AUTO} reaches a leader. */
final class QuorumTest extends AgainstFakeNode {
  private static final Operation PUT = Operation.put("k", "v");

  @Test
  void autoIsSentByName() {
    node.then(200, FakeNode.WRITTEN);
    client.write(PUT, Quorum.parse("auto"));
    client.write(PUT, Quorum.AUTO.inZones(2));
    assertThat(node.requests().get(0).target()).contains("w=auto");
    assertThat(node.requests().get(1).target()).contains("w=auto&zones=2");
  }
}
