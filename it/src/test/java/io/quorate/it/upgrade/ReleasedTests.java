package io.quorate.it.upgrade;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.ScenarioShare;
import io.quorate.it.support.util.Unchecked;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The conformance scenarios of a release, and those tests of its clients that use the public API.
 */
final class ReleasedTests {
  private static final String JAVA_DRIVER = "io.quorate.it.client.conformance.JavaDriver";
  private static final String JAVA_PACKAGE = "io.quorate.client";

  /** An import from a package that the module does not export, or a look at the sources. */
  private static final Pattern JAVA_INTERNALS =
      Pattern.compile("io\\.quorate\\.client\\.(?!http\\.)[a-z]+\\.[A-Z]|\"src/");

  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");

  /** An import of a private module, or a test of the sources instead of the behaviour. */
  private static final Pattern TYPESCRIPT_INTERNALS = Pattern.compile("/src/|support/compiler");

  private final Workspace workspace;

  ReleasedTests(Workspace workspace) {
    this.workspace = workspace;
  }

  /** Each client plays all scenarios, with the release's own driver. */
  List<Suite> scenariosWithEachClient() {
    return scenarios(client -> ScenarioShare.ALL);
  }

  /** Each client plays a third of the scenarios. */
  List<Suite> scenariosWithOneClient() {
    return scenarios(client -> new ScenarioShare(client, 3));
  }

  private List<Suite> scenarios(IntFunction<ScenarioShare> shareOfClient) {
    List<Suite> suites = new ArrayList<>();
    suites.add(scenariosWith("Java", shareOfClient.apply(0), this::javaDriver));
    List<String> python =
        List.of("python3", "-B", "python/tests/conformance_driver.py", "blocking");
    suites.add(scenariosWith("Python", shareOfClient.apply(1), () -> python));
    if (workspace.hasTypeScript()) {
      suites.add(scenariosWith("TypeScript", shareOfClient.apply(2), this::typeScriptDriver));
    }
    return suites;
  }

  List<Suite> clientTests() {
    List<Suite> suites = new ArrayList<>(List.of(new Suite("Java tests", url -> runJavaTests())));
    suites.add(pythonTests("test*.py"));
    if (workspace.hasTypeScript()) {
      suites.add(new Suite("TypeScript tests", this::runTypeScriptTests));
    }
    return suites;
  }

  /** Those of the files that match the pattern. */
  Suite pythonTests(String pattern) {
    return new Suite(
        "Python tests",
        url -> {
          String runner = Python.PROJECT.resolve("tests/run_public.py").toString();
          String folder = workspace.root().resolve("python/tests").toString();
          ProcessBuilder tests = workspace.python(runner, folder, pattern);
          tests.environment().put("TEST_CLUSTER_URL", url);
          return Results.ofLines(run(tests.directory(workspace.root().resolve("python").toFile())));
        });
  }

  /** The first run gives up on a wait sooner, because a scenario that fails runs again. */
  private Suite scenariosWith(String language, ScenarioShare share, Supplier<List<String>> driver) {
    List<String> names = share.names(workspace.python("-m", "conformance", "list"));
    return new Suite(
        language + " scenarios",
        url -> play(url, names, List.of("--patience=30"), driver.get()),
        (url, failed) -> play(url, failed, List.of(), driver.get()));
  }

  private Results play(
      String url, Collection<String> names, List<String> options, List<String> driver) {
    ProcessBuilder runner =
        workspace.python("-m", "conformance", "run", "--node", url, "--jobs", "8");
    names.forEach(name -> runner.command().add("--only=" + name));
    runner.command().addAll(options);
    runner.command().add("--");
    runner.command().addAll(driver);
    return Results.ofLines(run(runner));
  }

  private List<String> javaDriver() {
    List<Path> files =
        workspace.files("it/src/test/java/io/quorate/it/client/conformance", ".java");
    String classPath =
        workspace.javac("driver", files, workspace.root().resolve("it/src/test/java"));
    return workspace.java(classPath, JAVA_DRIVER, "blocking").command();
  }

  private List<String> typeScriptDriver() {
    compile("driver", List.of(workspace.root().resolve("typescript/test/conformance-driver.ts")));
    return List.of("node", "typescript/build/test/conformance-driver.js");
  }

  private Results runJavaTests() {
    Pattern packagePrivateTypes =
        Pattern.compile(
            workspace.files("client/src/main/java/io/quorate/client", ".java").stream()
                .filter(file -> !mentions(file, PUBLIC_TYPE))
                .map(ReleasedTests::baseName)
                .collect(Collectors.joining("|", "\\b(", ")[.( ]")));
    List<Path> files =
        workspace.files("client/src/test/java/io/quorate/client", "Test.java").stream()
            .filter(file -> !mentions(file, JAVA_INTERNALS) && !mentions(file, packagePrivateTypes))
            .toList();
    String classPath =
        workspace.javac("tests", files, workspace.root().resolve("client/src/test/java"));
    ProcessBuilder junit = workspace.java(classPath, JUnitMain.class.getName());
    files.forEach(file -> junit.command().add(JAVA_PACKAGE + "." + baseName(file)));
    return Results.ofLines(run(junit));
  }

  private Results runTypeScriptTests(String url) {
    String imports =
        Stream.of("unit", "cluster")
            .flatMap(folder -> workspace.files("typescript/test/" + folder, ".ts").stream())
            .filter(file -> !mentions(file, TYPESCRIPT_INTERNALS))
            .map(
                file -> "./" + file.getName(file.getNameCount() - 2) + "/" + baseName(file) + ".js")
            .map(module -> "import \"" + module + "\";\n")
            .collect(Collectors.joining());
    List<Path> files = new ArrayList<>(workspace.files("typescript/test/support", ".ts"));
    files.add(workspace.write("typescript/test/public.ts", imports));
    compile("tests", files);
    ProcessBuilder tests =
        workspace.node(
            "--expose-gc",
            "--test",
            "--test-force-exit",
            "--test-reporter=tap",
            "build/test/public.js");
    tests.environment().put("QUORATE_URL", url);
    return Results.ofTap(run(tests));
  }

  private void compile(String name, List<Path> files) {
    Command compiler = workspace.compileTypeScript(name, files);
    if (compiler.status() != 0) {
      throw new AssertionError("the release's code no longer compiles:\n" + compiler.printed());
    }
  }

  /** The clients' warnings would tear the lines with the verdicts. */
  private Command run(ProcessBuilder command) {
    Path log = workspace.root().resolveSibling(workspace.root().getFileName() + ".log");
    return Command.run(command.redirectError(Redirect.appendTo(log.toFile())));
  }

  private static boolean mentions(Path file, Pattern pattern) {
    return pattern.matcher(Unchecked.get(() -> Files.readString(file))).find();
  }

  private static String baseName(Path file) {
    return file.getFileName().toString().replaceFirst("\\.\\w+$", "");
  }
}
