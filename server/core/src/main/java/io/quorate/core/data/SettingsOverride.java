package io.quorate.core.data;

/**
 * The configured settings that replace the cluster's, because an operator has changed their
 * variables.
 *
 * @param configured the nodes and settings in the variables
 * @param quorum whether the default write quorum is replaced
 * @param delays whether the injected delays are replaced
 * @param writeZones whether the default number of zones is replaced
 * @param leaderZone whether the preferred zone is replaced
 */
public record SettingsOverride(
    Membership configured, boolean quorum, boolean delays, boolean writeZones, boolean leaderZone) {
  public Membership applyTo(Membership members) {
    Membership withQuorum = quorum ? members.withSettingsOf(configured) : members;
    Membership delayed = delays ? configured : members;
    return withQuorum
        .with(withQuorum.writeQuorum(), delayed.minDelayNanos(), delayed.maxDelayNanos())
        .with(
            new ZoneSettings(
                (writeZones ? configured : members).zoning().settings().writeZones(),
                (leaderZone ? configured : members).zoning().settings().leaderZone()));
  }
}
