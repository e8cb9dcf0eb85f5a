package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Membership;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first node restarts with a list of as many nodes as before, at other addresses. */
final class AddressChangeTest extends StoryFixture {

  @BeforeEach
  void stopCluster() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "put a=1 w=2 at n0", "deliver", "crash n0", "crash n1", "crash n2");
  }

  private static List<String> urls(String... names) {
    return Stream.of(names).map(name -> Story.SCHEME + name).toList();
  }

  private void restartFirstNodeWith(String... names) throws ReflectiveOperationException {
    story.node("n0").start(new Membership(urls(names), 0, 1, 0, 0));
  }

  private void assertLeads(String... names) {
    assertThat(node("n0").role().isServing()).isTrue();
    assertThat(Objects.requireNonNull(node("n0").state().membership()).urls())
        .isEqualTo(urls(names));
  }

  @Test
  void newListTakesEffectOnceAllNodesHaveVotedFromTheirNewAddresses()
      throws ReflectiveOperationException {
    execute("provision moved", "crash moved");
    story.node("moved").disk = story.node("n2").disk;
    execute("restart n1", "restart moved");

    restartFirstNodeWith("n0", "n1", "moved");
    execute("run 5000 ms");

    assertLeads("n0", "n1", "moved");
  }

  @Test
  void storedListStaysInUseIfTheNewOneIsWrong() throws ReflectiveOperationException {
    execute("restart n1", "restart n2");

    restartFirstNodeWith("n0", "n1", Story.GONE);
    execute("run 5000 ms");

    assertLeads("n0", "n1", "n2");
  }
}
