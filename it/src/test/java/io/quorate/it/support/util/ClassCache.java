package io.quorate.it.support.util;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * JVM options for a fast node startup: the serial collector, C1 only, and a class cache. The cache
 * is built once per jar, in the same way as for the image, and only if bash is available.
 */
public final class ClassCache {

  private static final Path TRAIN = Path.of("../cli/src/main/archive/lib/train");
  private static final List<String> PLAIN = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  /** Holder that builds the cache on first use. */
  private static final class Cached {
    static final List<String> OPTIONS = buildOptions();
  }

  private ClassCache() {}

  /** Options for a node of this jar. Only the jar just built has a cache. */
  public static List<String> options(Path jar) {
    return jar.equals(Jars.SERVER) ? Cached.OPTIONS : PLAIN;
  }

  private static List<String> buildOptions() {
    List<String> options = new ArrayList<>(PLAIN);
    try {
      Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
      long modifiedMillis = Files.getLastModifiedTime(Jars.SERVER).toMillis();
      options.add(train(target.resolve("nodes-" + modifiedMillis + ".cache")));
    } catch (IOException | UncheckedIOException none) {
      System.out.println("nodes start without a class cache: " + none.getMessage());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return List.copyOf(options);
  }

  /** Builds the cache file, and returns the JVM option that enables it. */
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
