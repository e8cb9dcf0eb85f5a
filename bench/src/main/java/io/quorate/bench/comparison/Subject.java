package io.quorate.bench.comparison;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a row measures.
 *
 * @param labels the row's first cells in their order, by heading. All rows of a set have the same
 *     headings.
 */
public record Subject(Map<String, String> labels) {

  public static Subject of(String heading, String label) {
    return new Subject(Map.of(heading, label));
  }

  /** The same with a further cell. */
  public Subject and(String heading, String label) {
    Map<String, String> all = new LinkedHashMap<>(labels);
    all.put(heading, label);
    return new Subject(Collections.unmodifiableMap(all));
  }
}
