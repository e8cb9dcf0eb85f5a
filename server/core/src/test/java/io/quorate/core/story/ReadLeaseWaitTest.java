package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Confirmed reads at a leader whose read lease has just expired. */
final class ReadLeaseWaitTest {

  private static final long MILLI = 1_000_000;

  private final Story story = new Story();

  @BeforeEach
  void loseTheReadLease() throws ReflectiveOperationException {
    story.execute("start n0 n1 n2");
    story.execute("cut n0 from n1 n2");
    while (Cores.leaderOf(leader()).contact().holdsReadLease(story.nowNanos())) {
      story.execute("run 20 ms");
    }
  }

  private Node leader() {
    return story.node("n0").node();
  }

  private List<Boolean> read(long timeoutMillis) {
    List<Boolean> outcomes = new ArrayList<>();
    long now = story.nowNanos();
    leader().clients().awaitReadLease(now + timeoutMillis * MILLI, 0, outcomes::add, now);
    return outcomes;
  }

  @Test
  void readContinuesOnceTheReadLeaseIsRenewed() throws ReflectiveOperationException {
    List<Boolean> read = read(60_000);
    assertThat(read).isEmpty();
    story.execute("heal");
    story.execute("run 400 ms");
    assertThat(read).containsExactly(true);
    assertThat(read(60_000)).containsExactly(true);
  }

  @Test
  void readFailsAtItsOwnDeadlineOrOnceTheReadLeaseHasLongExpired()
      throws ReflectiveOperationException {
    List<Boolean> patient = read(60_000);
    List<Boolean> hurried = read(20);
    story.execute("run 20 ms");
    assertThat(hurried).containsExactly(false);
    assertThat(patient).isEmpty();
    story.execute("run " + Cores.leaderOf(leader()).settings().readLeaseNanos() / MILLI + " ms");
    assertThat(patient).containsExactly(false);
    assertThat(read(60_000)).containsExactly(false);
  }

  @Test
  void readFailsWhenTheLeadershipEnds() {
    List<Boolean> read = read(60_000);
    leader().stop();
    assertThat(read).containsExactly(false);
  }
}
