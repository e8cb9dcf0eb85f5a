package io.quorate.peer.format;

import io.quorate.core.data.Membership;
import io.quorate.core.view.LeaderAddress;
import org.jspecify.annotations.Nullable;

/**
 * The description of itself that a leader sends with each heartbeat.
 *
 * @param id the leader's node id
 * @param url the URL that the leader advertises to clients, without a slash at the end
 * @param members the nodes of the cluster, and which of them the other node is
 * @param automaticFailover whether failover is automatic; null if the leader omits the field
 * @param index of the leader among the members; {@link #UNKNOWN_INDEX} if the leader omits the
 *     field
 * @param encrypted whether the leader accepts only TLS connections
 */
public record LeaderInfo(
    String id,
    String url,
    Membership members,
    @Nullable Boolean automaticFailover,
    int index,
    boolean encrypted) {

  public static final int UNKNOWN_INDEX = -1;

  private static final String HTTP_PREFIX = "http://";

  /** Fills in a missing index from the same leader's previous heartbeat. */
  public LeaderInfo with(@Nullable LeaderInfo before) {
    if (index != UNKNOWN_INDEX
        || before == null
        || !before.id.equals(id)
        || !before.members.urls().equals(members.urls())) {
      return this;
    }
    return new LeaderInfo(id, url, members, automaticFailover, before.index, encrypted);
  }

  /** The leader's address. Without an index, the leader's id may still identify the member. */
  public LeaderAddress address() {
    if (index >= 0 && index < members.urls().size()) {
      return new LeaderAddress(url, forNodes(members.urls().get(index)));
    }
    String byId = HTTP_PREFIX + id;
    return new LeaderAddress(url, members.urls().contains(byId) ? byId : null);
  }

  /**
   * The members keep the URLs with which the cluster began, perhaps before it was encrypted. Their
   * ports stay the same.
   */
  private String forNodes(String known) {
    if (!encrypted || !known.startsWith(HTTP_PREFIX)) {
      return known;
    }
    String authority = known.substring(HTTP_PREFIX.length());
    return "https://" + authority + (authority.matches(".*:[0-9]+") ? "" : ":80");
  }
}
