package io.quorate.it.upgrade;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.ManualPage;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The examples of a release, and the programs in its manual. Each needs an empty cluster. */
final class ReleasedExamples {
  private static final String JAVA_PROJECT = "docs/examples/java-client/src";
  private static final Path TEST_KIT =
      Path.of("../testkit/target/testkit-" + Jars.VERSION + ".jar");

  private final Workspace workspace;

  ReleasedExamples(Workspace workspace) {
    this.workspace = workspace;
  }

  /** The tests of the Python client run its example. */
  List<Suite> all() {
    List<Suite> suites = new ArrayList<>();
    suites.add(javaExample("docs/examples/Client.java"));
    suites.add(javaExample(JAVA_PROJECT + "/main/java/Example.java"));
    suites.add(new Suite("the example of the test kit", url -> runTestKitExample()));
    addPage(suites, "recipes.md", "sh", page -> shell(page.code()));
    addPage(suites, "recipes.md", "java", page -> java(page.codeAsJavaClass()));
    addPage(suites, "recipes.md", "python", page -> workspace.python("-c", page.code()));
    addPage(suites, "python-client.md", "python", page -> workspace.python("-c", page.code()));
    suites.add(new Suite("java-client.md in java", this::runJavaPrograms));
    if (workspace.hasTypeScript()) {
      suites.add(new Suite("typescript-client.md in ts", this::runTypeScriptPage));
      suites.add(new Suite("counter.ts", this::runCounter));
    }
    return suites;
  }

  private Path page(String name) {
    return workspace.root().resolve("docs/build").resolve(name);
  }

  private void addPage(
      List<Suite> suites,
      String name,
      String language,
      Function<ManualPage, ProcessBuilder> program) {
    Function<String, Results> run =
        url -> {
          ManualPage page = ManualPage.read(page(name), language, url);
          return compare(program.apply(page), page.output());
        };
    suites.add(new Suite(name + " in " + language, run));
  }

  private Suite javaExample(String file) {
    return new Suite(
        Path.of(file).getFileName().toString(),
        url -> {
          Command result = run(workspace.java(workspace.classPath(), file, url));
          return Results.ofProgram("output", result, result.printed().contains("hello"));
        });
  }

  private Results runTestKitExample() {
    String folder = JAVA_PROJECT + "/test/java";
    String classPath =
        workspace
            .withLibrary(TEST_KIT)
            .javac("example", workspace.files(folder, ".java"), workspace.root().resolve(folder));
    return Results.ofLines(run(workspace.java(classPath, JUnitMain.class.getName(), "VisitsTest")));
  }

  /** The programs share a cluster, so the first difference ends the page. */
  private Results runJavaPrograms(String url) {
    List<ManualPage.Block> programs =
        ManualPage.read(page("java-client.md"), "java", url).javaPrograms();
    Results results = Results.ofProgram("output", new Command(0, ""), !programs.isEmpty());
    for (ManualPage.Block program : programs) {
      if (results.failed().isEmpty()) {
        results = compare(java(program.code()), program.output());
      }
    }
    return results;
  }

  private Results runTypeScriptPage(String url) {
    ManualPage page = ManualPage.read(page("typescript-client.md"), "ts", url);
    Path source = workspace.write("typescript/manual.ts", page.code());
    Command compiler = workspace.compileTypeScript("manual", List.of(source));
    return compiler.status() == 0
        ? compare(workspace.node("build/manual.js"), page.output())
        : Results.ofProgram("compilation", compiler, false);
  }

  /** The release's program {@code count} makes 400 requests for each line of its input. */
  private Results runCounter(String url) {
    Path folder = workspace.root().resolve("typescript");
    List<Path> files =
        List.of(folder.resolve("examples/counter.ts"), folder.resolve("test/count.ts"));
    Command compiler = workspace.compileTypeScript("counter", files);
    if (compiler.status() != 0) {
      return Results.ofProgram("compilation", compiler, false);
    }
    ProcessBuilder count = workspace.node("../test/count.js");
    count.directory(folder.resolve("build/examples").toFile());
    count.redirectInput(workspace.write("one-stage.txt", "\n").toFile());
    count.environment().put("QUORATE_URL", url);
    return compare(count, "counting\n400 distinct sums up to 400, exits [[0,null],[0,null]]\n");
  }

  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("bash", "-euo", "pipefail", "-c", script);
  }

  private ProcessBuilder java(String source) {
    return workspace.java(
        workspace.classPath(), workspace.write("Program.java", source).toString());
  }

  private static Results compare(ProcessBuilder program, String expected) {
    Command result = run(program);
    return Results.ofProgram(
        "output", result, result.printed().replace("\r\n", "\n").equals(expected));
  }

  private static Command run(ProcessBuilder program) {
    return Command.run(program.redirectError(Redirect.INHERIT));
  }
}
