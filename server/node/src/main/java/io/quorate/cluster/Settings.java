package io.quorate.cluster;

import io.quorate.core.data.ZoneSettings;
import java.util.Map;

/**
 * The settings that can be changed while a leader runs.
 *
 * @param writeQuorum follower acknowledgements for a write that specifies no quorum
 * @param minDelayNanos lower bound of the injected delay
 * @param maxDelayNanos upper bound of the injected delay
 * @param writeTimeoutNanos the timeout of a write that specifies none
 * @param delayOverrides delay overrides by follower index; the next leader does not inherit them
 */
public record Settings(
    int writeQuorum,
    long minDelayNanos,
    long maxDelayNanos,
    long writeTimeoutNanos,
    Map<Integer, Delay> delayOverrides,
    ZoneSettings zones) {

  /** The bounds of an injected delay. */
  public record Delay(long minNanos, long maxNanos) {}

  public Settings {
    delayOverrides = Map.copyOf(delayOverrides);
  }

  /** The same delay for all followers. */
  public Settings(int writeQuorum, long minDelayNanos, long maxDelayNanos, long writeTimeoutNanos) {
    this(writeQuorum, minDelayNanos, maxDelayNanos, writeTimeoutNanos, Map.of(), ZoneSettings.NONE);
  }

  public Settings withWriteQuorum(int quorum) {
    return new Settings(
        quorum, minDelayNanos, maxDelayNanos, writeTimeoutNanos, delayOverrides, zones);
  }

  public Settings with(ZoneSettings newZones) {
    return new Settings(
        writeQuorum, minDelayNanos, maxDelayNanos, writeTimeoutNanos, delayOverrides, newZones);
  }

  /** The bounds of the delay that is injected for a follower. */
  public Delay delayOf(int follower) {
    return delayOverrides.getOrDefault(follower, new Delay(minDelayNanos, maxDelayNanos));
  }
}
