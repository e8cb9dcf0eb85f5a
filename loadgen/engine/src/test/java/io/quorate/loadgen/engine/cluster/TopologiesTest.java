package io.quorate.loadgen.engine.cluster;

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
      assertThat(Topologies.parse(name, 5).zoneCount()).isGreaterThan(1);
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
  @ValueSource(
      strings = {
        "",
        "two-oceans",
        "1,,2",
        "5-1",
        "-1",
        "0x1",
        "6x1",
        "10001",
        "1e3",
        "1@",
        "@a",
        "1@a b",
        "1@a@b"
      })
  void invalidTopologyIsRefusedInOneLine(String text) {
    assertThatThrownBy(() -> Topologies.parse(text, 5))
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith("--topology: got '" + text + "', takes ");
  }

  @Test
  void followersWithoutAZoneShareTheLeaders() throws CommandException {
    assertThat(Topologies.parse("2x80@ams,1,2", 5).zones())
        .containsExactly("local", "ams", "ams", "local", "local");
    assertThat(Topologies.parse("2x80,1,2", 5).zones()).isEmpty();
  }

  @Test
  void onlyLinksBetweenContinentsAreLongWhicheverNodeLeads() throws CommandException {
    Topology topology = Topologies.parse("two-continents", 5);
    for (int leader = 0; leader <= 5; leader++) {
      for (int step = 1; step <= 5; step++) {
        int follower = (leader + step) % 6;
        assertThat(TopologyKeeper.link(topology, leader, follower).minMs())
            .isEqualTo(topology.zone(leader).equals(topology.zone(follower)) ? 0.5 : 76);
      }
    }
  }
}
