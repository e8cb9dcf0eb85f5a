package io.quorate.it.upgrade;

import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Tests or programs of a release.
 *
 * @param name as in the file of accepted differences
 * @param run takes the URL of a leader
 * @param rerun also takes the names of the tests that have failed, and runs at least those. Without
 *     names, it runs all
 */
record Suite(
    String name, Function<String, Results> run, BiFunction<String, Set<String>, Results> rerun) {

  /** A suite that can only run whole. */
  Suite(String name, Function<String, Results> run) {
    this(name, run, (url, failed) -> run.apply(url));
  }

  Suite renamed(String newName) {
    return new Suite(newName, run, rerun);
  }
}
