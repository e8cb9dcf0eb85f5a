package io.quorate.it.manual;

import static io.quorate.it.manual.ShellBlock.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Compares the blocks of the README, docs/start and docs/operate with those that tests run. */
final class EveryBlockRunsTest {
  private static final String EXCEPTIONS = "#### Blocks that no test runs";

  /** A row of the table of exceptions: the link to the page, a text of the block, and a reason. */
  private static final Pattern EXCEPTION =
      Pattern.compile("(?m)^\\| \\[.+?]\\(([^)#]+).*?\\) \\| `(.+?)` \\| .+ \\|$");

  @Test
  void everyBlockIsEitherRunOrListedWithAReason() throws IOException {
    List<ShellBlock> run = declaredByTests();
    List<ShellBlock> listed = listedAsExceptions();

    assertThat(listed).filteredOn(run::contains).as("listed, although a test runs them").isEmpty();
    assertThat(printed())
        .isNotEmpty()
        .filteredOn(block -> !run.contains(block) && !listed.contains(block))
        .as("blocks that no test declares with @Runs")
        .isEmpty();
  }

  private static List<ShellBlock> printed() throws IOException {
    List<ShellBlock> blocks = new ArrayList<>(ShellBlock.allOf("README.md"));
    for (String folder : List.of("docs/start", "docs/operate")) {
      try (var pages = Files.list(ROOT.resolve(folder))) {
        pages
            .map(page -> folder + "/" + page.getFileName())
            .filter(page -> page.endsWith(".md"))
            .sorted()
            .forEach(page -> blocks.addAll(ShellBlock.allOf(page)));
      }
    }
    return blocks;
  }

  private static List<ShellBlock> declaredByTests() {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectPackage("io.quorate.it"))
                    .filters(ClassNameFilter.includeClassNamePatterns(".*IT"))
                    .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getDescendants(engine).stream())
        .flatMap(test -> test.getSource().stream())
        .flatMap(
            source ->
                source instanceof MethodSource method
                    ? Stream.of(method.getJavaMethod())
                    : Stream.empty())
        .filter(EveryBlockRunsTest::isEnabled)
        .flatMap(test -> DeclaredBlocks.of(test).stream())
        .toList();
  }

  private static boolean isEnabled(Method test) {
    return !test.isAnnotationPresent(Disabled.class)
        && !test.getDeclaringClass().isAnnotationPresent(Disabled.class);
  }

  private static List<ShellBlock> listedAsExceptions() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/internals/running-tests.md"));
    String section = page.replace("\r\n", "\n").split(EXCEPTIONS, 2)[1].split("\n#", 2)[0];
    return EXCEPTION
        .matcher(section)
        .results()
        .map(row -> ShellBlock.of(fromRoot(row.group(1)), row.group(2)))
        .toList();
  }

  private static String fromRoot(String link) {
    return link.replace("../../", "").replace("../", "docs/");
  }
}
