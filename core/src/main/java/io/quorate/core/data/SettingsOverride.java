package io.quorate.core.data;

/**
 * The configured settings that replace the cluster's, because an operator has changed their
 * variables.
 *
 * @param configured the nodes and settings in the variables
 * @param quorum whether the default write quorum is replaced
 * @param delays whether the injected delays are replaced
 */
public record SettingsOverride(Membership configured, boolean quorum, boolean delays) {
  public Membership applyTo(Membership members) {
    Membership withQuorum = quorum ? members.withSettingsOf(configured) : members;
    Membership delayed = delays ? configured : members;
    return withQuorum.with(
        withQuorum.writeQuorum(), delayed.minDelayNanos(), delayed.maxDelayNanos());
  }
}
