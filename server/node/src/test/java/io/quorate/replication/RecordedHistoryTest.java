package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.NodeHistory;
import io.quorate.events.ObservedRole;
import io.quorate.events.RecordedEvent;
import io.quorate.events.RoleSpan;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What running nodes record about themselves. */
final class RecordedHistoryTest {
  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(1, 0, 0, ThreeNodes.TIMEOUT_NANOS));

  private static NodeHistory history(LoopbackNode node) {
    return join(node.driver().services().history(TimeUnit.HOURS.toMillis(1)));
  }

  private static List<Event> events(LoopbackNode node, EventKind kind) {
    return history(node).events().stream()
        .map(RecordedEvent::event)
        .filter(event -> event.is(kind))
        .toList();
  }

  @Test
  void failedElectionSaysWhyAndStaysWithItsNode() {
    nodes.first.cutOff();
    nodes.third.cutOff();
    join(nodes.second.driver().services().promote(false, TimeUnit.MILLISECONDS.toNanos(50)));
    await().until(() -> !events(nodes.second, EventKind.ELECTION_FAILED).isEmpty());

    Event failed = events(nodes.second, EventKind.ELECTION_FAILED).get(0);
    assertThat(failed.text()).contains(Membership.name(nodes.third.url()));
    assertThat(failed.warning()).isTrue();
    assertThat(history(nodes.second).roles())
        .extracting(RoleSpan::role)
        .doesNotContain(ObservedRole.CANDIDATE);
    // Nodes in one process share no history, which also keeps the failover rehearsal out of it.
    assertThat(events(nodes.first, EventKind.ELECTION_FAILED)).isEmpty();
  }

  @Test
  void blockedLoopIsAPause() throws Exception {
    nodes
        .first
        .driver()
        .loop()
        .submit(
            () -> {
              Thread.sleep(800);
              return null;
            })
        .get();
    assertThat(history(nodes.first).roles())
        .extracting(RoleSpan::role)
        .contains(ObservedRole.PAUSED);
    assertThat(events(nodes.first, EventKind.PAUSED)).isNotEmpty();
  }
}
