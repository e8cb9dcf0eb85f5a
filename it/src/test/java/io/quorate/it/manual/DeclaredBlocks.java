package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a test that declares a block with {@link Runs}, unless a terminal has run that block. */
final class DeclaredBlocks implements AfterTestExecutionCallback {

  static List<ShellBlock> of(Method test) {
    return Stream.of(test.getAnnotationsByType(Runs.class)).flatMap(DeclaredBlocks::of).toList();
  }

  private static Stream<ShellBlock> of(Runs runs) {
    if (runs.blocks().length == 0) {
      return ShellBlock.allOf(runs.page()).stream();
    }
    return Stream.of(runs.blocks()).map(text -> ShellBlock.of(runs.page(), text));
  }

  static void assertHaveRun(Method test) {
    assertThat(of(test))
        .filteredOn(block -> !Terminal.hasRun(block))
        .as("blocks that %s declares, but has not run successfully", test.getName())
        .isEmpty();
  }

  @Override
  public void afterTestExecution(ExtensionContext context) {
    if (context.getExecutionException().isEmpty()) {
      assertHaveRun(context.getRequiredTestMethod());
    }
  }
}
