package io.quorate.mutant.random;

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
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Plants a random sample of negated conditions and deleted statements in the core, and reports
 * those that no test notices. The class name does not end in {@code Test}, so it runs only if
 * selected by name. See {@code docs/internals/mutation.md} for the options.
 */
final class RandomMutants {

  /** The only package of the core that holds no promise: it describes a leader for the status. */
  private static final String EXCLUDED_PACKAGE = "view";

  private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
  private static final Path NOTES =
      MODULE.resolve("src/test/resources/io/quorate/mutant/survivor-notes.txt");
  private static final Path SURVIVORS = MODULE.resolve("target/survivors.txt");

  @Test
  void reportSurvivors() throws IOException, ReflectiveOperationException {
    InstrumentedSources sources = instrument();
    List<Site> all = sources.sites();
    List<Site> selected = select(all);
    System.out.printf(
        Locale.ROOT,
        "planting %d of %d mutants, after a run without any%n",
        selected.size(),
        all.size());
    ClassLoader loader = new MutantCompiler("core").load("instrumentation", sources.byFile());
    var runner =
        new MutantRunner(new CoreChecks(loader).all(MODULE.resolve("src/test/java")), all.size());

    int groupSize = Integer.getInteger("quorate.groupSize", Integer.MAX_VALUE);
    assertThat(groupSize).as("quorate.groupSize").isPositive();
    Map<Integer, Check> killers =
        runner.killers(
            selected.stream().map(all::indexOf).toList(),
            Math.min(groupSize, selected.size()),
            (site, check) ->
                System.out.printf(Locale.ROOT, "killed  %s  (%s)%n", all.get(site), check.name()));
    List<Site> survivors =
        all.stream()
            .filter(selected::contains)
            .filter(site -> !killers.containsKey(all.indexOf(site)))
            .toList();
    Files.write(SURVIVORS, namesOf(survivors));
    printSurvivors(survivors, all, runner);
    for (Site.Kind kind : Site.Kind.values()) {
      long planted = count(kind, selected);
      System.out.printf(
          Locale.ROOT,
          "%ss: killed %d of %d, drawn from %d%n",
          kind.name().toLowerCase(Locale.ROOT),
          planted - count(kind, survivors),
          planted,
          count(kind, all));
    }
  }

  private static long count(Site.Kind kind, List<Site> sites) {
    return sites.stream().filter(site -> site.kind() == kind).count();
  }

  private static InstrumentedSources instrument() throws IOException {
    var sources = new InstrumentedSources();
    Path core = MODULE.resolve("src/main/java/io/quorate/core");
    try (Stream<Path> files = Files.walk(core)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.startsWith(core.resolve(EXCLUDED_PACKAGE))) {
          sources.add(String.valueOf(file.getFileName()), Files.readString(file));
        }
      }
    }
    return sources;
  }

  private static List<Site> select(List<Site> all) throws IOException {
    String file = System.getProperty("quorate.sites");
    if (file != null) {
      List<String> names = Files.readAllLines(MODULE.resolve(file));
      assertThat(names).as(file).isNotEmpty();
      assertThat(unknown(names, all)).as("names in %s without a site", file).isEmpty();
      return all.stream().filter(site -> names.contains(site.name())).toList();
    }
    int size = Integer.getInteger("quorate.sample", 100);
    assertThat(size).as("quorate.sample").isPositive();
    List<Site> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(Long.getLong("quorate.sampleSeed", 1)));
    return shuffled.subList(0, Math.min(size, all.size()));
  }

  private static void printSurvivors(List<Site> survivors, List<Site> all, MutantRunner runner)
      throws IOException {
    Map<String, String> notes = SurvivorNotes.parse(Files.readAllLines(NOTES));
    System.out.printf(Locale.ROOT, "%n%d survivors, saved in %s%n", survivors.size(), SURVIVORS);
    for (Site survivor : survivors) {
      System.out.printf(
          Locale.ROOT,
          "%s  (%d checks)%n    %s%n",
          survivor,
          runner.checksReaching(all.indexOf(survivor)).size(),
          notes.getOrDefault(survivor.name(), "NO NOTE"));
    }
    unknown(notes.keySet(), all)
        .forEach(name -> System.out.printf(Locale.ROOT, "stale note: %s%n", name));
  }

  private static List<String> unknown(Collection<String> names, List<Site> all) {
    List<String> known = namesOf(all);
    return names.stream().filter(name -> !known.contains(name)).toList();
  }

  private static List<String> namesOf(List<Site> sites) {
    return sites.stream().map(Site::name).toList();
  }
}
