package io.quorate.it.client;

import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of a Maven project of the manual, with the client's and the test kit's jars and poms laid
 * out as by {@code install}.
 */
record ExampleProject(Path directory, Path repository) {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  static ExampleProject copy(String name, Path temporary) throws IOException {
    var project = new ExampleProject(temporary.resolve("project"), temporary.resolve("repository"));
    project.install("quorate", ROOT.resolve("pom.xml"), ".pom");
    for (String module : List.of("client", "testkit")) {
      project.install(module, ROOT.resolve(module + "/pom.xml"), ".pom");
      project.install(module, jarOf(module), ".jar");
    }
    Path original = ROOT.resolve("docs/examples").resolve(name);
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.map(original::relativize).toList()) {
        if (!file.startsWith("target")) {
          Files.copy(original.resolve(file), project.directory.resolve(file));
        }
      }
    }
    return project;
  }

  static Path jarOf(String module) {
    return ROOT.resolve(module + "/target/" + module + "-" + Jars.VERSION + ".jar");
  }

  private void install(String artifact, Path file, String extension) throws IOException {
    Path folder =
        Files.createDirectories(repository.resolve("io/quorate/" + artifact + "/" + Jars.VERSION));
    Files.copy(file, folder.resolve(artifact + "-" + Jars.VERSION + extension));
  }

  /** The second repository is only read, so nothing is installed in the user's. */
  ProcessBuilder maven(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                ROOT.resolve("mvnw").toString(),
                "-B",
                "-q",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("quorate.repository")));
    command.addAll(List.of(arguments));
    ProcessBuilder maven =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    maven.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    return maven;
  }

  String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }
}
