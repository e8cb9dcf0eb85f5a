package io.quorate.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.LogSeedRun;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MutantSuiteTest {

  private enum Expected {
    PERSISTED_IS_KEPT
  }

  @Test
  void unexpectedExceptionDoesNotCountAsCatchingAMutant() throws IOException {
    Mutant crash = edit("case ALWAYS -> true;", "case ALWAYS -> 1 / (now - now) == 0;");

    assertThat(suite(crash).miss(crash, 1))
        .contains("not caught by PERSISTED_IS_KEPT", "ArithmeticException");
  }

  @Test
  void mutantWhoseTextIsGoneFromTheSourceIsReported() throws IOException {
    MutantSuite suite = suite(edit("no such text", ""));

    assertThatThrownBy(suite::assertAllApply).hasMessageContaining("not exactly once");
  }

  private static Mutant edit(String text, String replacement) {
    return Mutant.of("example", Expected.PERSISTED_IS_KEPT, "GroupCommit.java", text, replacement);
  }

  private static MutantSuite suite(Mutant mutant) throws IOException {
    return new MutantSuite("log", new LogSeedRun(), List.of(mutant));
  }
}
