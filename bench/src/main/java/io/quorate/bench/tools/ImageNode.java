package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs nodes as the image does: on Java 25 or newer, with the cache that a training writes. */
public final class ImageNode {
  /** Names the directory of such a Java, for when the bench itself runs on an older one. */
  public static final String HOME_VARIABLE = "JAVA_25_HOME";

  private static final int FEATURE = 25;
  private static final Duration TRAINING_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d+)");

  private ImageNode() {}

  /** The directory of our own Java, or else of the one that is named; null if neither is new. */
  public static @Nullable Path home(Path own, @Nullable String named) {
    return isNew(own) ? own : named != null && isNew(Path.of(named)) ? Path.of(named) : null;
  }

  private static boolean isNew(Path home) {
    try {
      Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
      return version.find() && Integer.parseInt(version.group(1)) >= FEATURE;
    } catch (IOException none) {
      return false;
    }
  }

  /**
   * Returns a context whose nodes start as in the image.
   *
   * @param train the script that writes the cache
   */
  public static CommandContext context(Bench bench, Path home, Path train) throws CommandException {
    List<String> java = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
    java.addAll(NodeCommand.options(Bench.HEAP));
    List<String> node =
        List.of("-cp", System.getProperty("java.class.path"), NodeCommand.NODE_MAIN);
    List<String> training = new ArrayList<>(List.of("env", "-i"));
    NodeProcess.inheritedVariables().forEach((name, value) -> training.add(name + "=" + value));
    training.addAll(
        List.of("bash", train.toString(), bench.scratch().resolve("node.aot").toString()));
    training.addAll(java);
    training.addAll(node);
    CommandContext defaults = bench.context();
    String printed = bench.run("train", training, TRAINING_TIMEOUT);
    List<String> command = new ArrayList<>(java);
    command.add(printed.strip().lines().reduce("", (before, last) -> last));
    command.addAll(node);
    return new CommandContext(defaults.out(), defaults.terminal(), defaults.stop(), command);
  }
}
