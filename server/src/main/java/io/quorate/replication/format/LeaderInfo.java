package io.quorate.replication.format;

import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.data.Membership;
import org.jspecify.annotations.Nullable;

/**
 * How a leader introduces itself to another node, with each heartbeat.
 *
 * @param id the leader's node id
 * @param url the URL that it advertises to clients, without a slash at the end
 * @param members the nodes of the cluster, and which of them the other node is
 * @param automaticFailover whether its nodes elect a new leader by themselves; null if the leader
 *     does not say
 * @param index of the leader among the members; {@link #NOT_TOLD} by earlier releases
 * @param encrypted whether it takes only encrypted connections
 */
public record LeaderInfo(
    String id,
    String url,
    Membership members,
    @Nullable Boolean automaticFailover,
    int index,
    boolean encrypted) {

  public static final int NOT_TOLD = -1;

  private static final String PLAIN = "http://";

  /** The same, with what it does not say and the leader's card before it did. */
  public LeaderInfo with(@Nullable LeaderInfo before) {
    if (index != NOT_TOLD
        || before == null
        || !before.id.equals(id)
        || !before.members.urls().equals(members.urls())) {
      return this;
    }
    return new LeaderInfo(id, url, members, automaticFailover, before.index, encrypted);
  }

  /** Where it is. If it does not say which member it is, its id may still tell. */
  public LeaderAddress address() {
    if (index >= 0 && index < members.urls().size()) {
      return new LeaderAddress(url, forNodes(members.urls().get(index)));
    }
    String byId = PLAIN + id;
    return new LeaderAddress(url, members.urls().contains(byId) ? byId : null);
  }

  /**
   * The members keep the URLs with which the cluster began, perhaps before it was encrypted. Their
   * ports stay the same.
   */
  private String forNodes(String known) {
    if (!encrypted || !known.startsWith(PLAIN)) {
      return known;
    }
    String place = known.substring(PLAIN.length());
    return "https://" + place + (place.matches(".*:[0-9]+") ? "" : ":80");
  }
}
