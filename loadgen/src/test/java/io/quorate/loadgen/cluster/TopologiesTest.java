package io.quorate.loadgen.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.charts.Topology;
import io.quorate.command.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopologiesTest {

  @Test
  void rangesMayBeRepeatedOrConstant() throws CommandException {
    assertThat(Topologies.parse("2x0.5-1.5, 80ms", 5).links())
        .containsExactly(
            new Topology.Link(0.5, 1.5), new Topology.Link(0.5, 1.5), new Topology.Link(80, 80));
  }

  @Test
  void everyListedExampleExistsAndIsMarkedAsIllustrative() throws CommandException {
    for (String name : Topologies.NAMES.split(", ", -1)) {
      assertThat(Topologies.parse(name, 5).describe()).endsWith("(" + name + ", illustrative)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0,5,80", "0, 5, 80", "0.5,0.5, 80", "1,1,80ms", "2x1, 80"})
  void unambiguousCommasSeparateFollowers(String text) throws CommandException {
    assertThat(Topologies.parse(text, 5).links()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0,5, 80", "80 ,2x0,5-7,5", "0,5ms,80ms", "0,05", "1,000", "0,5-1,5"})
  void commaInsideANumberIsRefused(String text) {
    assertThatThrownBy(() -> Topologies.parse(text, 5)).hasMessageContaining("decimal points");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "two-oceans", "1,,2", "5-1", "-1", "0x1", "6x1", "10001", "1e3"})
  void invalidTopologyIsRefusedInOneLine(String text) {
    assertThatThrownBy(() -> Topologies.parse(text, 5))
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith("--topology: got '" + text + "', takes ");
  }
}
