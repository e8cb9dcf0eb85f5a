package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The leader fails after a learner has got all data, and before it can make it a voter. */
final class LearnerVoteTest extends StoryFixture {

  private void catchUpLearner() throws ReflectiveOperationException {
    execute("provision n3", "add n3 at n0");
    for (int step = 0; step < 500 && node("n3").state().appliedVersion() == 0; step++) {
      execute("tick 20 ms", "deliver n1", "deliver n2", "deliver n3", "deliver n0");
    }
    assertThat(node("n3").state().appliedVersion()).isPositive();
  }

  @Test
  void oneVoterAndTheLearnerElectNobody() throws ReflectiveOperationException {
    execute("enable elections", "start n0 n1 n2", "put a=1 w=2 at n0", "deliver");
    catchUpLearner();
    long epoch = node("n1").state().votedFor().epoch();

    execute("crash n0", "crash n2", "run 10000 ms");
    assertThat(node("n1").state().votedFor().epoch()).isEqualTo(epoch);

    execute("restart n2", "run 10000 ms");
    assertThat(node("n1").state().votedFor().epoch()).isGreaterThan(epoch);
  }
}
