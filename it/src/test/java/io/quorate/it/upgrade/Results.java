package io.quorate.it.upgrade;

import io.quorate.it.support.util.Command;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The outcome of one suite of a release.
 *
 * @param failed what each failed test has printed, by its name
 */
record Results(Set<String> passed, Map<String, String> failed) {

  /** The name of a failure that belongs to no single test. */
  static final String WHOLE_SUITE = "the suite itself";

  private static final int MAX_DETAIL_CHARS = 4_000;

  /** The lines of the runners for Java and Python, and of the conformance suite. */
  private static final Pattern VERDICT =
      Pattern.compile("(?m)^(?:(ok)|FAILED|ERROR) +(\\S+).*\\R((?: {4}.*\\R)*+)");

  private static final Pattern TAP_VERDICT =
      Pattern.compile("(?m)^(?:(ok)|not ok) \\d+ - (.*)\\R((?: {2}.*\\R)*+)");

  static Results ofLines(Command run) {
    return parse(run, VERDICT);
  }

  /** For the Test Anything Protocol, which Node's runner prints. */
  static Results ofTap(Command run) {
    return parse(run, TAP_VERDICT);
  }

  /** For a suite that is one program. */
  static Results ofProgram(String name, Command run, boolean hasRightOutput) {
    return run.status() == 0 && hasRightOutput
        ? new Results(Set.of(name), Map.of())
        : new Results(Set.of(), Map.of(name, describe(run)));
  }

  /** A runner that has crashed, or has passed no test, is a failure too. */
  private static Results parse(Command run, Pattern verdicts) {
    Results results = new Results(new TreeSet<>(), new TreeMap<>());
    for (MatchResult verdict : verdicts.matcher(run.printed()).results().toList()) {
      if (verdict.group(1) != null) {
        results.passed.add(verdict.group(2));
      } else {
        results.failed.put(verdict.group(2), shorten(verdict.group(3)));
      }
    }
    // The cases of a parameterized test share its name.
    results.passed.removeAll(results.failed.keySet());
    int expectedStatus = results.failed.isEmpty() ? 0 : 1;
    if (results.passed.isEmpty() || run.status() != expectedStatus) {
      results.failed.put(WHOLE_SUITE, describe(run));
    }
    return results;
  }

  private static String describe(Command run) {
    return "exit status " + run.status() + "\n" + shorten(run.printed());
  }

  private static String shorten(String text) {
    int half = MAX_DETAIL_CHARS / 2;
    return text.length() <= MAX_DETAIL_CHARS
        ? text
        : text.substring(0, half) + "\n...\n" + text.substring(text.length() - half);
  }
}
