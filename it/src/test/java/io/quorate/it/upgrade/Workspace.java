package io.quorate.it.upgrade;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.TypeScript;
import io.quorate.it.support.util.Unchecked;
import io.quorate.it.upgrade.Releases.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a release, with either today's clients or its own. Thread-safe.
 *
 * @param root the release's checkout
 * @param classPath has the Java client, and the libraries of the tests
 * @param pythonPath has the Python client
 */
record Workspace(Path root, String classPath, Path pythonPath) {
  private static final String TODAYS_CLASS_PATH = System.getProperty("java.class.path");

  /** Replaces the release's clients. Its tests, examples and manual stay as they are. */
  static Workspace withTodaysClients(Release release, Path root) throws IOException {
    Workspace workspace = new Workspace(root, TODAYS_CLASS_PATH, Python.PROJECT.resolve("src"));
    workspace.export(release);
    if (workspace.hasTypeScript()) {
      Files.delete(root.resolve("typescript/package.json"));
      Files.copy(
          TypeScript.PROJECT.resolve("package.json"), root.resolve("typescript/package.json"));
      workspace.linkTodays("dist");
    }
    return workspace;
  }

  static Workspace withOwnClients(Release release, Path root) throws IOException {
    String classPath =
        ReleasedJars.clientOf(release.commit) + File.pathSeparator + TODAYS_CLASS_PATH;
    Workspace workspace = new Workspace(root, classPath, root.resolve("python/src"));
    workspace.export(release);
    if (workspace.hasTypeScript()) {
      Command.output(workspace.tsc("--project", "src/node"));
    }
    return workspace;
  }

  private void export(Release release) throws IOException {
    ReleasedJars.export(release.commit, Files.createDirectories(root));
    if (hasTypeScript()) {
      linkTodays("node_modules");
    }
  }

  private void linkTodays(String folder) throws IOException {
    Files.createSymbolicLink(
        root.resolve("typescript").resolve(folder), TypeScript.PROJECT.resolve(folder));
  }

  Workspace withLibrary(Path jar) {
    return new Workspace(root, classPath + File.pathSeparator + jar.toAbsolutePath(), pythonPath);
  }

  /** Whether today's client is built, whose compiler the release's needs too. */
  boolean hasTypeScript() {
    return TypeScript.isBuilt();
  }

  /** The files of a folder whose names have this ending, without those of its subfolders. */
  List<Path> files(String folder, String ending) {
    return Unchecked.get(
        () -> {
          try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
          }
        });
  }

  Path write(String path, String text) {
    Path file = root.resolve(path);
    Unchecked.run(() -> Files.createDirectories(file.getParent()));
    return Unchecked.get(() -> Files.writeString(file, text));
  }

  /** Compiles into a new folder, and returns the class path that begins with it. */
  String javac(String name, List<Path> files, Path sourcePath) {
    Path classes = root.resolve("classes").resolve(name);
    String javac = Path.of(Jars.java()).resolveSibling("javac").toString();
    List<String> command = new ArrayList<>(List.of(javac, "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-encoding", "UTF-8", "-proc:none", "-nowarn", "-Xprefer:source"));
    command.addAll(List.of("-cp", classPath, "-sourcepath", sourcePath.toString()));
    command.addAll(List.of("-d", classes.toString()));
    files.forEach(file -> command.add(file.toString()));
    Command.output(new ProcessBuilder(command));
    return classes + File.pathSeparator + classPath;
  }

  ProcessBuilder java(String classPath, String... arguments) {
    List<String> command = new ArrayList<>(List.of(Jars.java(), "-cp", classPath));
    command.addAll(List.of("-ea", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("--add-opens=java.base/java.lang=ALL-UNNAMED"));
    command.add("-Dsun.net.httpserver.nodelay=true");
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).directory(root.toFile());
  }

  ProcessBuilder python(String... arguments) {
    ProcessBuilder python = Python.command(arguments).directory(root.toFile());
    python.environment().put("PYTHONPATH", pythonPath.toString());
    return python;
  }

  /** Runs within the package, where a program can import the client by its name. */
  ProcessBuilder node(String... arguments) {
    ProcessBuilder node = TypeScript.command("node").directory(root.resolve("typescript").toFile());
    node.command().addAll(List.of(arguments));
    return node;
  }

  /** Compiles these files of the package, and those that they import, into {@code build}. */
  synchronized Command compileTypeScript(String name, List<Path> files) {
    String names = String.join("\", \"", files.stream().map(Path::toString).toList());
    Path project =
        write(
            "typescript/tsconfig-" + name + ".json",
            """
            {"extends": "./tsconfig.json", "files": ["FILES"], "include": []}
            """
                .replace("FILES", names));
    return Command.run(tsc("--project", project.toString()));
  }

  private ProcessBuilder tsc(String option, String value) {
    return node("node_modules/typescript/bin/tsc", option, value);
  }
}
