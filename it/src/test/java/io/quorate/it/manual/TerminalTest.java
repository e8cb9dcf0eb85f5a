package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.support.util.Command;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Shows planted faults to the terminal, and to the check of a test's declaration. */
final class TerminalTest {
  private static final String PAGE = "it/src/test/resources/planted-blocks.md";

  @AutoClose private final Terminal terminal = new Terminal(new ProcessBuilder("bash"));

  @Test
  void failureInTheMiddleOfABlockIsReportedAndDoesNotStopIt() {
    assertThat(terminal.attempt(ShellBlock.of(PAGE, "false &&")))
        .isEqualTo(new Command(1, "carried on\n"));
  }

  @Test
  void eachStepFailsInTurn() {
    List<String> failed = new ArrayList<>();

    String printed =
        terminal.runFailingEachStep(
            ShellBlock.of(PAGE, "basename"), List.of("basename"), failed::add);

    assertThat(failed).containsExactly("basename a/one", "basename a/two");
    assertThat(printed).isEqualTo("one\ntwo\n");
  }

  @Test
  void commandThatEndsHasNotBeenStarted() {
    ShellBlock block = ShellBlock.of(PAGE, "echo ended");

    assertThatThrownBy(() -> terminal.start(block, shown -> assertThat(shown).contains("status")))
        .hasMessageContaining("has ended");
  }

  @Test
  void declaredBlockCountsOnlyOnceItHasSucceeded() throws NoSuchMethodException {
    Method test = Planted.class.getDeclaredMethod("declaration");
    ShellBlock block = ShellBlock.of(PAGE, "test -n");

    terminal.attempt(block);
    assertThatThrownBy(() -> DeclaredBlocks.assertHaveRun(test)).hasMessageContaining("test -n");

    terminal.type("prepared=yes");
    terminal.run(block);
    DeclaredBlocks.assertHaveRun(test);
  }

  interface Planted {
    @Runs(page = PAGE, blocks = "test -n")
    void declaration();
  }
}
