package io.quorate.loadgen.engine.client;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import org.jspecify.annotations.Nullable;

/** Detects a change of leader during a measurement. */
public final class LeaderChangeDetector {
  private final LeaderSearch search;
  private final LeaderSearch.Found measured;

  public LeaderChangeDetector(LeaderSearch search, LeaderSearch.Found measured) {
    this.search = search;
    this.measured = measured;
  }

  /**
   * Reports a change of leader in one line; null if there was none, or there is no new leader yet.
   */
  public @Nullable String change() {
    if (search.stillLeads(measured)) {
      return null;
    }
    LeaderSearch.Found now = search.findOnce(search.nodesOf(measured));
    if (now == null || now.status().incarnation().equals(measured.status().incarnation())) {
      return null;
    }
    boolean sameUrl = now.url().equals(measured.url());
    return now.status().id().equals(measured.status().id())
        ? "the leader " + measured.url() + " restarted during the measurement"
        : "the leader changed: "
            + (sameUrl ? measured.status().id() : measured.url())
            + " led when the measurement began, "
            + (sameUrl ? now.status().id() : now.url())
            + " leads now";
  }

  /**
   * The node that leads now, after a bounded wait for an election; if none does, the one that was
   * measured.
   */
  public NodeUrl currentLeader() {
    try {
      return search.find("leader", search.nodesOf(measured)).url();
    } catch (CommandException noLeader) {
      return measured.url();
    }
  }
}
