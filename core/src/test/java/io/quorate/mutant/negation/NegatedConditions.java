package io.quorate.mutant.negation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.mutant.MutantCompiler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Negates a random sample of the core's conditions, one at a time, and reports those that no test
 * notices. The class name does not end in {@code Test}, so it runs only if selected by name. See
 * {@code docs/internals/mutation.md} for the options.
 */
final class NegatedConditions {

  private static final List<String> PACKAGES =
      List.of("election", "role", "quorum", "write", "follower");

  private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
  private static final Path NOTES =
      MODULE.resolve("src/test/resources/io/quorate/mutant/survivor-notes.txt");
  private static final Path SURVIVORS = MODULE.resolve("target/survivors.txt");

  @Test
  void reportSurvivors() throws IOException, ReflectiveOperationException {
    InstrumentedSources sources = instrument();
    List<Condition> all = sources.conditions();
    List<Condition> selected = select(all);
    System.out.printf(
        Locale.ROOT,
        "negating %d of %d conditions, after a run without mutants%n",
        selected.size(),
        all.size());
    ClassLoader loader = new MutantCompiler("core").load("instrumentation", sources.byFile());
    var runner = new MutantRunner(new CoreChecks(loader).all(MODULE.resolve("src/test/java")));

    List<Condition> survivors = new ArrayList<>();
    for (Condition condition : selected) {
      int number = all.indexOf(condition);
      Optional<Check> killer = runner.killerOf(number);
      if (killer.isPresent()) {
        System.out.printf(Locale.ROOT, "killed    %s  (%s)%n", condition, killer.get().name());
      } else {
        System.out.printf(
            Locale.ROOT,
            "SURVIVED  %s  (%d checks)%n",
            condition,
            runner.checksReaching(number).size());
        survivors.add(condition);
      }
    }
    Files.write(SURVIVORS, namesOf(survivors));
    printSurvivors(survivors, all);
    int killed = selected.size() - survivors.size();
    System.out.printf(
        Locale.ROOT,
        "%nkilled %d of %d (%.1f %%)%n",
        killed,
        selected.size(),
        100.0 * killed / selected.size());
  }

  private static InstrumentedSources instrument() throws IOException {
    var sources = new InstrumentedSources();
    for (String name : PACKAGES) {
      try (Stream<Path> files =
          Files.list(MODULE.resolve("src/main/java/io/quorate/core/" + name))) {
        for (Path file : files.sorted().toList()) {
          sources.add(String.valueOf(file.getFileName()), Files.readString(file));
        }
      }
    }
    return sources;
  }

  private static List<Condition> select(List<Condition> all) throws IOException {
    String file = System.getProperty("quorate.conditions");
    if (file != null) {
      List<String> names = Files.readAllLines(MODULE.resolve(file));
      assertThat(names).as(file).isNotEmpty();
      assertThat(unknown(names, all)).as("names in %s without a condition", file).isEmpty();
      return all.stream().filter(condition -> names.contains(condition.name())).toList();
    }
    int size = Integer.getInteger("quorate.sample", 200);
    assertThat(size).as("quorate.sample").isPositive();
    List<Condition> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(Long.getLong("quorate.sampleSeed", 1)));
    return shuffled.subList(0, Math.min(size, all.size()));
  }

  private static void printSurvivors(List<Condition> survivors, List<Condition> all)
      throws IOException {
    Map<String, String> notes = SurvivorNotes.parse(Files.readAllLines(NOTES));
    System.out.printf(Locale.ROOT, "%n%d survivors, saved in %s%n", survivors.size(), SURVIVORS);
    for (Condition survivor : all.stream().filter(survivors::contains).toList()) {
      System.out.printf(
          Locale.ROOT, "%s%n    %s%n", survivor, notes.getOrDefault(survivor.name(), "NO NOTE"));
    }
    unknown(notes.keySet(), all)
        .forEach(name -> System.out.printf(Locale.ROOT, "stale note: %s%n", name));
  }

  private static List<String> unknown(Collection<String> names, List<Condition> all) {
    List<String> known = namesOf(all);
    return names.stream().filter(name -> !known.contains(name)).toList();
  }

  private static List<String> namesOf(List<Condition> conditions) {
    return conditions.stream().map(Condition::name).toList();
  }
}
