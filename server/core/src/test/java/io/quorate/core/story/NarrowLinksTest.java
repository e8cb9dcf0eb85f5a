package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All followers lag behind a leader whose heartbeats arrive, but not its appends. */
final class NarrowLinksTest extends StoryFixture {

  @BeforeEach
  void fallBehind() throws ReflectiveOperationException {
    execute("enable elections", "start n0 n1 n2", "run 4000 ms");
    story.hasNarrowLinks = "n0"::equals;
    execute("put a=1 at n0", "run 8000 ms");
  }

  @Test
  void leaderStays() throws ReflectiveOperationException {
    long epoch = node("n0").state().votedFor().epoch();
    execute("run 30000 ms");
    assertThat(node("n0").role().isLeader()).isTrue();
    assertThat(node("n0").state().votedFor().epoch()).isEqualTo(epoch);
  }
}
