package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.Store;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A delete overtakes the write of its key, on a leader that keeps no tombstone without need. */
final class PendingWriteBeforeDeleteTest {

  private final Story story = new Story(new TestLimits().tombstones(0).make());

  @Test
  void tombstoneStaysUntilTheOlderWriteIsConfirmed() throws ReflectiveOperationException {
    for (String command :
        List.of(
            "start n0 n1",
            "put a=1 at n0",
            "delay n0 to n1",
            "delete a at n0",
            "deliver",
            "tick 1 ms")) {
      story.execute(command);
    }
    Store store = story.node("n0").node().store();
    assertThat(store.tombstones()).isEqualTo(1);

    story.execute("deliver late n0 to n1");
    story.run(100);

    assertThat(store.tombstones()).isZero();
    assertThat(store.confirmed(Key.of("a"))).isNull();
  }
}
