package io.quorate.mutant.random;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import io.quorate.core.sim.SeedRun;
import io.quorate.core.story.MixUpSeedRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The core's default tests as single checks: each test method, and each seed of a simulator. */
final class CoreChecks {

  /** The simulators run seed by seed instead, and {@code PurityTest} runs no code of the core. */
  private static final String EXCLUDED_CLASSES = ".*(Simulation|Purity)Test";

  private static final EngineFilter JUPITER = EngineFilter.includeEngines("junit-jupiter");

  private final ClassLoader loader;
  private final Launcher launcher = LauncherFactory.create();

  /**
   * @param loader loads the instrumented core and its tests
   */
  CoreChecks(ClassLoader loader) {
    this.loader = loader;
  }

  /** Lists the checks, given the root folder of the test sources. */
  List<Check> all(Path testSources) throws IOException, ReflectiveOperationException {
    List<Check> checks = new ArrayList<>();
    for (String testClass : testClasses(testSources)) {
      checks.addAll(methodsOf(loader.loadClass(testClass)));
    }
    checks.addAll(seedsOf(MixUpSeedRun.class, Long.getLong("quorate.mixUpSeeds", 60)));
    checks.addAll(seedsOf(SeedRun.class, Long.getLong("quorate.seeds", 100)));
    return checks;
  }

  private static List<String> testClasses(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("io/quorate/core"))) {
      return files
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
          .filter(name -> name.endsWith("Test.java"))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .filter(name -> !name.matches(EXCLUDED_CLASSES))
          .sorted()
          .toList();
    }
  }

  private List<Check> methodsOf(Class<?> testClass) {
    TestPlan plan =
        launcher.discover(
            request()
                .selectors(selectClass(testClass))
                .filters(JUPITER, TagFilter.excludeTags("slow"))
                .build());
    List<Check> checks = new ArrayList<>();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(engine)) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
          String name = testClass.getSimpleName() + "#" + method.getMethodName();
          checks.add(new Check(name, () -> passes(method)));
        }
      }
    }
    return checks;
  }

  private boolean passes(MethodSource method) {
    var results = new SummaryGeneratingListener();
    launcher.execute(
        request()
            .selectors(selectMethod(method.getJavaClass(), method.getJavaMethod()))
            .filters(JUPITER)
            .build(),
        results);
    return results.getSummary().getTotalFailureCount() == 0;
  }

  @SuppressWarnings("unchecked") // the simulator's own type, of another loader
  private List<Check> seedsOf(Class<?> simulator, long seeds) throws ReflectiveOperationException {
    var run =
        (LongFunction<@Nullable String>)
            loader.loadClass(simulator.getName()).getDeclaredConstructor().newInstance();
    return LongStream.rangeClosed(1, seeds)
        .mapToObj(
            seed ->
                new Check(simulator.getSimpleName() + " " + seed, () -> run.apply(seed) == null))
        .toList();
  }
}
