package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class StoredSettingsTest {

  private static NodeUrl node(int port) {
    return new NodeUrl("127.0.0.1", port);
  }

  private static List<String> differences(int stored, DelayRange delay, @Nullable String flag)
      throws CommandException {
    LocalCluster.Config flags =
        new LocalCluster.Config(
            2, flag, DelayRange.DEFAULT, 1, Path.of("logs"), Map.of(), Path.of("data"), List.of());
    return StoredSettings.ofSettings(new StoredSettings.Config(stored, delay), flags, node(1));
  }

  @Test
  void settingsThatDifferFromTheFlagsAreNamedWithTheirRemedy() throws CommandException {
    assertThat(differences(1, new DelayRange(5, 9), "all"))
        .satisfiesExactly(
            line -> assertThat(line).contains("write quorum 1", "{\"write_quorum\":2}"),
            line -> assertThat(line).contains("5 to 9 ms", "\"max_delay_ms\":1.0"));
    assertThat(differences(2, DelayRange.DEFAULT, "all")).isEmpty();
    assertThat(differences(2, DelayRange.DEFAULT, null)).isEmpty();
  }

  @Test
  void removedAndAddedMembersAreNamed() {
    assertThat(StoredSettings.ofMembers(List.of(node(2), node(9)), List.of(node(2), node(3))))
        .satisfiesExactly(
            line -> assertThat(line).startsWith(node(3) + " is no member"),
            line -> assertThat(line).startsWith(node(9) + " is a member"));
  }
}
