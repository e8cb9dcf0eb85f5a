package io.quorate.replication.api;

import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster, as far as this node knows it.
 *
 * @param id the member's NODE_ID; its host and port if that is not known
 * @param url where other nodes reach the member
 * @param advertiseUrl where clients reach the member; null if that is not known
 * @param self whether the member is this node
 * @param standing only this node is listed although it is no member
 */
public record KnownMember(
    String id, String url, @Nullable String advertiseUrl, boolean self, Standing standing) {

  /** Whether a node belongs to a cluster. */
  public enum Standing {
    MEMBER,
    REMOVED,
    /** The node has not joined a cluster yet. */
    NONE
  }

  public KnownMember(String id, String url, @Nullable String advertiseUrl, boolean self) {
    this(id, url, advertiseUrl, self, Standing.MEMBER);
  }

  public boolean isMember() {
    return standing == Standing.MEMBER;
  }
}
