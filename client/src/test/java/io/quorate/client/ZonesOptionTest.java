package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** A write with zones never succeeds at a leader that would ignore them. */
final class ZonesOptionTest extends AgainstFakeNode {
  private void write() {
    client.write(Operation.put("k", "v"), Quorum.ALL.inZones(2));
  }

  @Test
  void earlierReleaseRefusesTheWrite() {
    node.then(
        400, "{'detail':'w=zoned:all: w takes 0 to 2, majority or all','outcome':'not_applied'}");
    assertThatThrownBy(this::write)
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("has no zones");
    assertThat(node.requests().get(0).target()).contains("w=zoned%3Aall&zones=2");
  }

  @Test
  void retryThatAnEarlierReleaseConfirmsHasAnUnknownOutcome() {
    node.ignoredParameters = "zones";
    node.then(200, FakeNode.WRITTEN);
    assertThatThrownBy(this::write)
        .isInstanceOf(UnknownOutcomeException.class)
        .hasMessageContaining("has no zones");
  }
}
