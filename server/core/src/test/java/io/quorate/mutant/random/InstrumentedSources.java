package io.quorate.mutant.random;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Source files in which {@link MutantSwitch} controls each site. */
final class InstrumentedSources {

  private static final String SWITCH = MutantSwitch.class.getName();

  private final List<Site> sites = new ArrayList<>();
  private final Map<String, String> byFile = new HashMap<>();

  void add(String file, String source) throws IOException {
    NavigableMap<Integer, String> insertions = new TreeMap<>();
    for (Site site : SiteFinder.find(file, source)) {
      insertions.merge(site.start(), before(site, sites.size()), String::concat);
      insertions.merge(site.end(), after(site), String::concat);
      sites.add(site);
    }
    if (!insertions.isEmpty()) {
      var text = new StringBuilder(source);
      insertions.descendingMap().forEach((offset, inserted) -> text.insert(offset, inserted));
      byFile.put(file, text.toString());
    }
  }

  private static String before(Site site, int number) {
    return switch (site.kind()) {
      case NEGATION -> " " + SWITCH + ".evaluate(" + number + ", ";
      case DELETION -> "{ if (!" + SWITCH + ".isMutated(" + number + ")) ";
    };
  }

  private static String after(Site site) {
    return switch (site.kind()) {
      case NEGATION -> ")";
      case DELETION -> " }";
    };
  }

  /** All sites. A site's index is its number at the switch. */
  List<Site> sites() {
    return sites;
  }

  /** The text of each file that has a site, by file name. */
  Map<String, String> byFile() {
    return byFile;
  }
}
