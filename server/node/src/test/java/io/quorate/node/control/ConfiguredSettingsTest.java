package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.data.ZoneSettings;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.VariablesFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which variables of the configured leader replace settings that were changed at run time. */
final class ConfiguredSettingsTest {
  private static final List<String> URLS = List.of("http://a", "http://b", "http://c");
  private static final Membership PATCHED = new Membership(URLS, 0, 0, 7, 8);
  private static final int AUTO = -1;

  private final Path path;
  private ZoneSettings zones = ZoneSettings.NONE;

  ConfiguredSettingsTest(@TempDir Path path) {
    this.path = path;
  }

  /** The cluster's settings after a start with these variables. */
  private ClusterSettings start(int quorum, long maxDelayNanos, @Nullable Membership stored)
      throws Exception {
    try (DataDirectory directory = DataDirectory.open(path, 1, 1)) {
      ConfiguredSettings variables =
          new ConfiguredSettings(
              new Membership(URLS, 0, Math.abs(quorum), 0, maxDelayNanos).with(zones),
              quorum != AUTO,
              new VariablesFile(directory));
      SettingsOverride override = variables.override(stored);
      variables.markApplied();
      return (override == null ? PATCHED : override.applyTo(PATCHED)).settings();
    }
  }

  @Test
  void neitherAnEmptyNodeNorARestartUndoesAPatch() throws Exception {
    assertThat(start(1, 5, null)).isEqualTo(PATCHED.settings());
    assertThat(start(1, 5, PATCHED)).isEqualTo(PATCHED.settings());
  }

  @Test
  void onlyChangedVariablesApplyAndOnlyOnce() throws Exception {
    start(1, 5, null);
    assertThat(start(2, 5, PATCHED)).isEqualTo(new ClusterSettings(2, 7, 8, ZoneSettings.NONE));
    assertThat(start(2, 0, PATCHED)).isEqualTo(new ClusterSettings(0, 0, 0, ZoneSettings.NONE));
    assertThat(start(2, 0, PATCHED)).isEqualTo(PATCHED.settings());
    assertThat(start(AUTO, 0, PATCHED)).isEqualTo(PATCHED.settings());
  }

  @Test
  void neitherAnUpgradeNorADamagedFileUndoesAPatch() throws Exception {
    assertThat(start(1, 0, PATCHED)).isEqualTo(PATCHED.settings());
    Path file = path.resolve("variables");
    Files.writeString(file, Files.readString(file).replace("quorum 1", "quorum 2"));
    assertThat(start(1, 0, PATCHED)).isEqualTo(PATCHED.settings());
    assertThat(start(2, 0, PATCHED).writeQuorum()).isEqualTo(2);
  }

  @Test
  void zoneVariablesApplyOnceEvenAtTheFirstStartAfterAnUpgrade() throws Exception {
    zones = new ZoneSettings(2, "b");
    assertThat(start(1, 0, PATCHED)).isEqualTo(PATCHED.settings().with(zones));
    assertThat(start(1, 0, PATCHED)).isEqualTo(PATCHED.settings());
    zones = new ZoneSettings(2, "c");
    assertThat(start(1, 0, PATCHED).zones()).isEqualTo(new ZoneSettings(1, "c"));
  }
}
