package io.quorate.events;

import java.util.Locale;

/**
 * The kinds of events. A table of docs/reference/events.md is generated from these, so the texts
 * are Markdown.
 */
public enum EventKind {
  STARTED("has started", ""),
  PAUSED("did not run for 500 ms or more", "`duration_ms`"),
  ELECTION_STARTED("has become a candidate", "`cause`"),
  ELECTION_BLOCKED(
      "has too few voters after a second. The text names the missing ones",
      "`votes` and `needed`, if it has counted any"),
  ELECTION_FAILED("has given up. The text says why", "`votes` and `needed`, if it has counted any"),
  ELECTION_WON("has been elected", "`epoch`; `votes` and `needed`, except in a new cluster"),
  VOTE("has voted", "`epoch`, `candidacy`; `candidate` if a responding node knows its name"),
  STEPPED_DOWN("no longer leads", "`epoch`"),
  SWITCHOVER(
      "hands over because of its disk, its zone or [its data](../operate/repair.md#a-replica-differs)",
      "`cause`"),
  FOLLOWING("follows a leader", "`leader`, `epoch`, `candidacy`"),
  LEADER_LOST("no longer hears from its leader", "`leader`"),
  OUTAGE(
      "is empty, because an [outage](#outages) concerns the cluster",
      "`duration_ms`, `ongoing`, `estimated`"),
  UNOBSERVED("is empty. Whether the cluster had a leader [is unknown](#outages)", "`duration_ms`"),
  FOLLOWER_UP("leads, and a follower has caught up", "`follower`"),
  FOLLOWER_LAGGING("leads, and a follower is behind", "`follower`"),
  FOLLOWER_DOWN("leads, and a follower is unavailable", "`follower`"),
  FOLLOWER_REVERTED(
      "leads, and a follower has less than it has acknowledged, because its disk was emptied or set back",
      "`follower`"),
  SETTING_CHANGED("was the first to see a setting change", "`setting`, `from`, `to`"),
  MEMBER_CHANGED(
      "was the first to see a member become `learner`, `voter` or `absent`",
      "`member`, `from`, `to`"),
  PROBLEM(
      "has logged a [problem](../operate/repair.md), such as `disk_slow` or `disk_full`",
      "`problem`"),
  PROBLEM_RESOLVED("has logged the end of a problem", "`problem`"),
  ADMIN_STARTED("has taken an administrative request", "`operation`, `request`, `client`"),
  ADMIN_ENDED(
      "has finished an administrative request",
      "`operation`, `request`, `client`; `outcome`: `done`, `refused` or `unknown`"),
  PREFIX_DELETED(
      "has led a [delete by prefix](#deletes-by-prefix)",
      "[those of the delete](#deletes-by-prefix)"),
  WRITE(
      "has led an [audited write](#audited-writes)",
      "`operation`, `key`, `revision`, `outcome`, `client`");

  /** Completes a sentence that begins with "The node". */
  public final String meaning;

  /** The fields that an event of this kind has, beyond those of every event. */
  public final String fields;

  EventKind(String meaning, String fields) {
    this.meaning = meaning;
    this.fields = fields;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isWarning() {
    return switch (this) {
      case PAUSED,
          ELECTION_BLOCKED,
          ELECTION_FAILED,
          LEADER_LOST,
          OUTAGE,
          FOLLOWER_LAGGING,
          FOLLOWER_DOWN,
          FOLLOWER_REVERTED,
          PROBLEM ->
          true;
      default -> false;
    };
  }
}
