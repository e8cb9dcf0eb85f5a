package io.quorate.core.data;

/**
 * The settings that a new leader inherits. A leader issues a new {@link QuorumPolicy} with each
 * change, so the policy also orders the settings.
 *
 * @param writeQuorum the default for writes that specify none
 * @param minDelayNanos lower bound of the injected delay
 * @param maxDelayNanos upper bound of the injected delay
 */
public record ClusterSettings(
    int writeQuorum, long minDelayNanos, long maxDelayNanos, ZoneSettings zones) {

  public ClusterSettings with(ZoneSettings newZones) {
    return new ClusterSettings(writeQuorum, minDelayNanos, maxDelayNanos, newZones);
  }
}
