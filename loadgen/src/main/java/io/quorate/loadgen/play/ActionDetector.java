package io.quorate.loadgen.play;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the student's changes of settings and writes in the leader's figures, whether they came
 * from the page or from a terminal. Owned by the thread that reads the figures.
 */
final class ActionDetector {

  /** The leader reports a sampled write up to three seconds late, with its next figures. */
  private static final long SAMPLE_DELAY_NANOS = Duration.ofSeconds(4).toNanos();

  /** Until when the playground's own writes may appear with each quorum. */
  private final Map<Integer, Long> ownQuorums = new HashMap<>();

  /** Null before the first figures. */
  private @Nullable JsonNode firstSettings;

  private @Nullable JsonNode settings;
  private long epoch;

  /** Whether these figures show an action that the previous ones did not. */
  boolean showsAction(JsonNode figures, long nowNanos) {
    boolean hasChangedSettings = hasChangedSettings(figures);
    boolean hasWritten = hasWritten(figures, nowNanos);
    return hasChangedSettings || hasWritten;
  }

  /**
   * A new leader lists other followers in its settings, and the return to the first settings may be
   * the late report of a reset. Neither is an action.
   */
  private boolean hasChangedSettings(JsonNode figures) {
    JsonNode previousSettings = settings;
    long previousEpoch = epoch;
    settings = figures.path("config");
    epoch = figures.path("status").path("epoch").asLong();
    if (firstSettings == null) {
      firstSettings = settings;
    }
    return epoch == previousEpoch
        && !settings.equals(previousSettings)
        && !settings.equals(firstSettings);
  }

  /** The playground's own clients use the default quorum, so any other write is the student's. */
  private boolean hasWritten(JsonNode figures, long nowNanos) {
    ownQuorums.values().removeIf(untilNanos -> nowNanos - untilNanos > 0);
    ownQuorums.put(
        figures.path("config").path("write_quorum").asInt(), nowNanos + SAMPLE_DELAY_NANOS);
    for (JsonNode write : figures.path("writes")) {
      if (!ownQuorums.containsKey(write.path("w").asInt())) {
        return true;
      }
    }
    return false;
  }
}
