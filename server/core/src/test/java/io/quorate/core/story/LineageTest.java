package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Node;
import io.quorate.core.state.NodeState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which earlier leaderships a new leader lets caches resume from. */
final class LineageTest extends StoryFixture {

  @BeforeEach
  void write() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put k=v at n0", "deliver");
  }

  private List<Long> epochsOfSuccessor() {
    NodeState state =
        Stream.of("n1", "n2")
            .map(this::node)
            .filter(node -> node.role().isLeader())
            .map(Node::state)
            .findFirst()
            .orElseThrow();
    return state.epochState().unbrokenLineage(state.lastVersion(), 0).stream()
        .map(ancestor -> ancestor.leadership().epoch())
        .toList();
  }

  @Test
  void successorContinuesASoundLeader() throws ReflectiveOperationException {
    execute("promote n1", "run 1000 ms");

    assertThat(epochsOfSuccessor()).containsExactly(2L, 1L);
  }

  @Test
  void successorDoesNotContinueALeaderWhoseDataDiffers() throws ReflectiveOperationException {
    node("n0").state().setDiverged(true);
    execute("run 1000 ms");

    assertThat(epochsOfSuccessor()).containsExactly(2L);
  }
}
