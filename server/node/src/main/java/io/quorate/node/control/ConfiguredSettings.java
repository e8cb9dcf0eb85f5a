package io.quorate.node.control;

import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.data.ZoneSettings;
import io.quorate.log.directory.VariablesFile;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the settings whose variables have changed since the configured leader last applied them.
 * Only those replace the cluster's, so a mere restart undoes no change made at run time.
 */
public final class ConfiguredSettings {
  private static final Logger LOG = LoggerFactory.getLogger(ConfiguredSettings.class);
  private static final String WRITE_ZONES = "write_zones ";

  private final Membership configured;
  private final boolean hasQuorum;
  private final VariablesFile file;
  private final List<String> applied;

  /**
   * @param hasQuorum whether a write quorum is configured; if not, the cluster keeps its own
   */
  public ConfiguredSettings(Membership configured, boolean hasQuorum, VariablesFile file)
      throws IOException {
    this.configured = configured;
    this.hasQuorum = hasQuorum;
    this.file = file;
    this.applied = file.read();
  }

  /**
   * The settings to replace; null if there are none.
   *
   * @param stored null if the node has no data of a cluster. It then founds one with its settings,
   *     or rejoins one that has its own
   */
  public @Nullable SettingsOverride override(@Nullable Membership stored) {
    SettingsOverride override =
        new SettingsOverride(
            configured,
            hasQuorum && !applied.contains(quorumLine()),
            !applied.contains(delaysLine()),
            hasChanged(ConfiguredSettings::writeZonesLine),
            hasChanged(ConfiguredSettings::leaderZoneLine));
    if (stored == null || override.applyTo(stored).equals(stored)) {
      return null;
    }
    if (applied.isEmpty()
        && !new SettingsOverride(configured, hasQuorum, true, false, false)
            .applyTo(stored)
            .equals(stored)) {
      LOG.warn(
          "WRITE_QUORUM or the delays differ from the cluster's settings, which stay, because DATA_DIR does not say whether the variables have changed; to change the settings, use PATCH /v1/config");
      return override.writeZones() || override.leaderZone()
          ? new SettingsOverride(
              configured, false, false, override.writeZones(), override.leaderZone())
          : null;
    }
    return override;
  }

  /** Records that later starts must not apply the same values again. Blocks. */
  public void markApplied() {
    ZoneSettings zones = configured.zoning().settings();
    List<String> lines =
        List.of(quorumLine(), delaysLine(), writeZonesLine(zones), leaderZoneLine(zones));
    try {
      if (!lines.equals(applied)) {
        file.write(lines);
      }
    } catch (IOException failed) {
      LOG.warn(
          "cannot record WRITE_QUORUM and the delays in DATA_DIR, so the next start applies them again: {}",
          failed.getMessage());
    }
  }

  private String quorumLine() {
    return "write_quorum " + (hasQuorum ? Integer.toString(configured.writeQuorum()) : "auto");
  }

  private String delaysLine() {
    return "delay_ns " + configured.minDelayNanos() + " " + configured.maxDelayNanos();
  }

  /** A release without zones has recorded none, which stands for their defaults. */
  private boolean hasChanged(Function<ZoneSettings, String> line) {
    String current = line.apply(configured.zoning().settings());
    boolean recorded = applied.stream().anyMatch(each -> each.startsWith(WRITE_ZONES));
    return recorded ? !applied.contains(current) : !current.equals(line.apply(ZoneSettings.NONE));
  }

  private static String writeZonesLine(ZoneSettings zones) {
    return WRITE_ZONES + zones.writeZones();
  }

  private static String leaderZoneLine(ZoneSettings zones) {
    return ("leader_zone " + zones.leaderZone()).strip();
  }
}
