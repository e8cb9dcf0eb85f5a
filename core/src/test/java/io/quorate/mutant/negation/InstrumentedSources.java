package io.quorate.mutant.negation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Source files in which each condition is wrapped in a call of {@link ConditionSwitch}. */
final class InstrumentedSources {

  private static final String CALL = " " + ConditionSwitch.class.getName() + ".evaluate(";

  private final List<Condition> conditions = new ArrayList<>();
  private final Map<String, String> byFile = new HashMap<>();

  void add(String file, String source) throws IOException {
    NavigableMap<Integer, String> insertions = new TreeMap<>();
    for (Condition condition : ConditionFinder.find(file, source)) {
      insertions.merge(condition.start(), CALL + conditions.size() + ", ", String::concat);
      insertions.merge(condition.end(), ")", String::concat);
      conditions.add(condition);
    }
    if (!insertions.isEmpty()) {
      var text = new StringBuilder(source);
      insertions.descendingMap().forEach((offset, inserted) -> text.insert(offset, inserted));
      byFile.put(file, text.toString());
    }
  }

  /** All conditions. A condition's index is its number at the switch. */
  List<Condition> conditions() {
    return conditions;
  }

  /** The text of each file that has a condition, by file name. */
  Map<String, String> byFile() {
    return byFile;
  }
}
