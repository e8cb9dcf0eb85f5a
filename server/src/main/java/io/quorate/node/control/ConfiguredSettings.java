package io.quorate.node.control;

import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.log.VariablesFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the settings whose variables have changed since the configured leader last applied them.
 * Only those replace the cluster's, so a mere restart undoes no change made at run time.
 */
public final class ConfiguredSettings {
  private static final Logger LOG = LoggerFactory.getLogger(ConfiguredSettings.class);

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
    List<String> stored = file.read();
    this.applied = stored.isEmpty() ? List.of(quorumLine("auto"), delaysLine(0, 0)) : stored;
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
            !applied.contains(delaysLine()));
    return stored == null || override.applyTo(stored).equals(stored) ? null : override;
  }

  /** Records that later starts must not apply the same values again. Blocks. */
  public void markApplied() {
    List<String> lines = List.of(quorumLine(), delaysLine());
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
    return quorumLine(hasQuorum ? Integer.toString(configured.writeQuorum()) : "auto");
  }

  private static String quorumLine(String quorum) {
    return "write_quorum " + quorum;
  }

  private String delaysLine() {
    return delaysLine(configured.minDelayNanos(), configured.maxDelayNanos());
  }

  private static String delaysLine(long minNanos, long maxNanos) {
    return "delay_ns " + minNanos + " " + maxNanos;
  }
}
