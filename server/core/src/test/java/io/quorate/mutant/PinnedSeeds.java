package io.quorate.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Remembers which seed triggers an event or catches a mutant, so that tests need not search for it.
 *
 * <p>A pin only saves time. A change to the core or the simulator may alter what a seed does; the
 * search then tries the pin's {@link SeedVariants}, or starts again from seed 1, and {@code
 * -Dquorate.pins=rewrite} saves its result. Each line of the file is a seed, a space and a name.
 */
public final class PinnedSeeds {

  private static final Path FOLDER =
      Path.of(System.getProperty("basedir", "."), "src/test/resources/io/quorate/mutant");

  private final Path file;
  private final boolean rewrite;
  private final Consumer<String> warn;
  private final Map<String, Long> seeds = new ConcurrentSkipListMap<>();

  /** Reads the pins of these names from a file in the test resources. */
  public static PinnedSeeds load(String fileName, Collection<String> names) throws IOException {
    boolean rewrite = System.getProperty("quorate.pins", "").equals("rewrite");
    return new PinnedSeeds(FOLDER.resolve(fileName), names, rewrite, System.out::println);
  }

  PinnedSeeds(Path file, Collection<String> names, boolean rewrite, Consumer<String> warn)
      throws IOException {
    this.file = file;
    this.rewrite = rewrite;
    this.warn = warn;
    for (String line : Files.readAllLines(file)) {
      String[] seedAndName = line.split(" ", 2);
      seeds.put(seedAndName[1], Long.parseLong(seedAndName[0]));
    }
    seeds.keySet().retainAll(names);
  }

  /** The pinned seed, or {@link Long#MAX_VALUE} if there is none. */
  long seedOf(String name) {
    return seeds.getOrDefault(name, Long.MAX_VALUE);
  }

  /** Returns the pinned seed if it passes the test, or else the first up to the limit that does. */
  public OptionalLong find(String name, long limit, LongPredicate test) {
    return find(name, limit, pin -> LongStream.empty(), test);
  }

  /** As {@link #find(String, long, LongPredicate)}, but first tries the seeds near a stale pin. */
  public OptionalLong find(
      String name, long limit, LongFunction<LongStream> near, LongPredicate test) {
    Long pinned = seeds.get(name);
    if (pinned != null && test.test(pinned)) {
      return OptionalLong.of(pinned);
    }
    LongStream first = pinned == null ? LongStream.empty() : near.apply(pinned);
    OptionalLong found =
        LongStream.concat(first, LongStream.rangeClosed(1, limit)).filter(test).findFirst();
    if (rewrite) {
      found.ifPresent(seed -> save(name, seed));
    } else if (found.isPresent()) {
      warn.accept(
          "stale pin (-Dquorate.pins=rewrite saves seed " + found.getAsLong() + "): " + name);
    }
    return found;
  }

  private synchronized void save(String name, long seed) {
    seeds.put(name, seed);
    try {
      Files.writeString(
          file,
          seeds.entrySet().stream()
              .map(pin -> pin.getValue() + " " + pin.getKey() + "\n")
              .collect(Collectors.joining()));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
