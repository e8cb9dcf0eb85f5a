package io.quorate.it.support.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One of several equal shares of the conformance scenarios. Drivers that take one share each play
 * every scenario once.
 *
 * @param index from 0
 */
public record ScenarioShare(int index, int count) {
  public static final ScenarioShare ALL = new ScenarioShare(0, 1);

  /**
   * The names of the scenarios in this share.
   *
   * @param list the suite's command {@code list}, which indents all lines but the names
   */
  public List<String> names(ProcessBuilder list) {
    List<String> all = Command.output(list).lines().filter(line -> !line.startsWith(" ")).toList();
    assertThat(all).as("scenarios").hasSizeGreaterThanOrEqualTo(count);
    return IntStream.iterate(index, at -> at < all.size(), at -> at + count)
        .mapToObj(all::get)
        .toList();
  }
}
