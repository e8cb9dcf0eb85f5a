package io.quorate.it.cli;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The unpacked archive, linked from a folder on PATH. Unless it is {@link #shared}, it is outside
 * the checkout, in a path with spaces.
 */
public final class Installation {
  static final Path ARCHIVES = Path.of("../cli/target").toAbsolutePath();
  static final String NAME = "quorate-" + Jars.VERSION;

  /**
   * Replaces {@code lib/class-cache}. Nodes get only the quick compiler, like other nodes of tests,
   * and so rehearse no failover. Commands get the one cache, if they use the default object layout.
   */
  private static final String SHARED_CLASS_CACHE =
      """
      if [ "$1" = nodes ]; then
        echo -XX:TieredStopAtLevel=1
      elif [ -z "$4" ]; then
        cat "${0%/*}/commands.option"
      fi
      """;

  /** As for a user, a failed training leaves the commands without a cache. */
  private static final String TRAIN_COMMANDS =
      """
      sh train-commands "$2/commands.cache" "$1" "$2/quorate.jar" </dev/null >commands.option 2>commands.log || :
      """;

  /** Holder that prepares the shared copy on first use. */
  private static final class Shared {
    static final Path HOME = Unchecked.get(Installation::prepareSharedHome);
  }

  private final Path directory;
  private final Path home;
  private final Map<String, String> variables = new HashMap<>(Access.commandEnvironment());

  /** Its commands get no class cache, whose training takes longer than most tests. */
  public Installation(Path directory) throws IOException {
    this(directory, /* trainsCommands= */ false);
  }

  Installation(Path directory, boolean trainsCommands) throws IOException {
    this(directory, unpackInto(directory.resolve("my programs")));
    if (!trainsCommands) {
      Files.writeString(home.resolve("lib/train-commands"), "");
    }
  }

  private Installation(Path directory, Path home) throws IOException {
    this.directory = directory;
    this.home = home;
    Path bin = Files.createDirectory(directory.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("quorate"), home.resolve("bin/quorate"));
    variables.put("PATH", bin + ":" + System.getenv("PATH"));
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("LC_ALL", "C");
  }

  /**
   * For a test that runs many commands, and changes nothing in {@link #home}. All such tests share
   * one copy under {@code target}, whose commands and nodes start sooner.
   */
  public static Installation shared(Path directory) throws IOException {
    return new Installation(directory, Shared.HOME);
  }

  private static Path prepareSharedHome() throws IOException {
    Path folder = Path.of("target", "installation").toAbsolutePath();
    new DiskDirectory(folder).wipe();
    // A cache fits only the path by which the launcher names the jar.
    Path home = unpackInto(folder).toRealPath();
    Path lib = home.resolve("lib");
    List<String> train = List.of("sh", "-c", TRAIN_COMMANDS, "sh", Jars.java(), lib.toString());
    Command.output(Jars.builder(train, Map.of()).directory(lib.toFile()));
    Files.writeString(lib.resolve("class-cache"), SHARED_CLASS_CACHE);
    return home;
  }

  /** Returns the archive's top folder. */
  private static Path unpackInto(Path folder) throws IOException {
    Files.createDirectories(folder);
    String archive = ARCHIVES.resolve(NAME + ".tar.gz").toString();
    Command.output(new ProcessBuilder("tar", "-xzf", archive, "-C", folder.toString()));
    return folder.resolve(NAME);
  }

  public Path home() {
    return home;
  }

  public void set(String variable, String value) {
    variables.put(variable, value);
  }

  /** A shell script that can call {@code quorate}. Standard error is merged into its output. */
  public ProcessBuilder script(String text) {
    return Jars.builder(List.of("bash", "-c", text), variables)
        .directory(directory.toFile())
        .redirectErrorStream(true);
  }

  String output(String script) {
    return Command.output(script(script));
  }

  int status(String script) {
    return Command.run(script(script)).status();
  }
}
