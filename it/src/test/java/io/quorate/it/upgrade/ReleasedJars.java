package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.support.util.Command;
import io.quorate.it.upgrade.Releases.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The server jars of earlier releases: from the folder in {@code -Dquorate.releases}, or else built
 * from Git history. Without either, tests are skipped, or fail with {@code -Dit.docker=required}.
 */
public final class ReleasedJars implements BeforeAllCallback {

  private static final Path BUILDS = Path.of("target", "releases").toAbsolutePath();

  static Path of(String commit) {
    return find(commit, "server.jar");
  }

  /** The Java client of a release. */
  static Path clientOf(String commit) throws IOException {
    buildIfMissing(commit, "client");
    return find(commit, "client.jar");
  }

  private static Path find(String commit, String jar) {
    Path given = Path.of(System.getProperty("quorate.releases", BUILDS.toString()), commit, jar);
    return Files.exists(given) ? given.toAbsolutePath() : BUILDS.resolve(commit).resolve(jar);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    for (Release release : Release.values()) {
      if (release != Release.THIS) {
        buildIfMissing(release.commit, "server");
      }
    }
  }

  /** Synchronized, because test classes that run at once would build in the same folder. */
  private static synchronized void buildIfMissing(String commit, String module) throws IOException {
    if (Files.exists(find(commit, module + ".jar"))) {
      return;
    }
    Path sources = Files.createDirectories(BUILDS.resolve(commit));
    export(commit, sources);

    System.out.println("building the release " + commit);
    String script = "sh mvnw -B -q -Dmaven.test.skip=true -pl " + module + " -am package";
    ProcessBuilder maven = new ProcessBuilder("sh", "-c", script).directory(sources.toFile());
    // The running build exports its own directory.
    maven.environment().remove("MAVEN_PROJECTBASEDIR");
    Command build = Command.run(maven.redirectErrorStream(true));
    assertThat(build.status()).as("%s", build.printed()).isZero();
    Files.move(builtJar(sources, module), sources.resolve(module + ".jar"));
  }

  /** Writes the files of a commit into an existing folder. */
  static void export(String commit, Path folder) {
    ProcessBuilder archive =
        new ProcessBuilder("git", "archive", "-o", folder + "/sources.tar", commit);
    boolean exported = Command.succeeds(archive.directory(new File("..")));
    String remedy = "found no commit " + commit + ": run git fetch --unshallow";
    assumeTrue(exported || EngineCondition.isRequired(), remedy);
    assertThat(exported).as(remedy).isTrue();
    Command.output(new ProcessBuilder("tar", "-xf", "sources.tar").directory(folder.toFile()));
  }

  /** The server also has a jar with a version in its name, but that one is not runnable. */
  private static Path builtJar(Path sources, String module) throws IOException {
    String glob = module.equals("server") ? "server.jar" : module + "-*{[0-9],SNAPSHOT}.jar";
    List<Path> jars = new ArrayList<>();
    try (var matches = Files.newDirectoryStream(sources.resolve(module + "/target"), glob)) {
      matches.forEach(jars::add);
    }
    assertThat(jars).as("%s in %s", glob, sources).hasSize(1);
    return jars.get(0);
  }
}
