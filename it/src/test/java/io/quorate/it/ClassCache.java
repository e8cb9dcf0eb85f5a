package io.quorate.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Java options that make a node start fast: a simple collector and compiler, and a cache of loaded
 * classes. The cache is made once for each jar, in the same way as for the image. Without bash
 * there is none.
 */
final class ClassCache {

  private static final Path TRAIN = Path.of("..", "docker", "train");
  private static final List<String> PLAIN = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  /** Made on first use. */
  private static final class Made {
    static final List<String> OPTIONS = make();
  }

  private ClassCache() {}

  /** Options for a node of this jar. Only the jar just built has a cache. */
  static List<String> options(Path jar) {
    return jar.equals(Jars.SERVER) ? Made.OPTIONS : PLAIN;
  }

  private static List<String> make() {
    List<String> options = new ArrayList<>(PLAIN);
    try {
      Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
      long changed = Files.getLastModifiedTime(Jars.SERVER).toMillis();
      options.add(train(target.resolve("nodes-" + changed + ".cache")));
    } catch (IOException | UncheckedIOException none) {
      System.out.println("nodes start without a cache of classes: " + none.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return List.copyOf(options);
  }

  /** Makes the cache file. Returns the option that has Java use it. */
  private static String train(Path cache) throws IOException, InterruptedException {
    Path optionFile = cache.resolveSibling(cache.getFileName() + ".option");
    if (!Files.exists(optionFile)) {
      List<String> command =
          new ArrayList<>(List.of("bash", TRAIN.toString(), cache.toString(), Jars.java()));
      command.addAll(PLAIN);
      command.addAll(List.of("-jar", Jars.SERVER.toString()));
      ProcessBuilder builder = Jars.builder(command, Map.of()).redirectErrorStream(true);
      Process train = Command.start(builder);
      String printed =
          new String(train.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (train.waitFor() != 0) {
        throw new IOException(printed);
      }
      Files.writeString(optionFile, printed);
    }
    return Files.readString(optionFile);
  }
}
