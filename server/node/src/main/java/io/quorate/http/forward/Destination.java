package io.quorate.http.forward;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a connection has to lead.
 *
 * @param clusterId null while this node's cluster has no ID
 */
record Destination(String url, Check check, @Nullable String clusterId) {

  /** What the {@link ConnectionCheck} demands. */
  enum Check {
    /** Any server may respond, so the connection must not be sent a client's token. */
    NONE,
    /**
     * A node that is not known to belong to another cluster. One without an ID has to report in an
     * outage, too.
     */
    MEMBER,
    /** A node of this cluster. */
    LEADER
  }

  static Destination leader(String url, @Nullable String clusterId) {
    return new Destination(url, Check.LEADER, clusterId);
  }

  static Destination member(String url, @Nullable String clusterId) {
    return new Destination(url, Check.MEMBER, clusterId);
  }

  static Destination anyServer(String url) {
    return new Destination(url, Check.NONE, null);
  }

  /**
   * Whether a server that has responded to the check is the destination.
   *
   * @param foundId the cluster that the server names, or null
   * @param marked whether the response has a node's mark
   */
  boolean accepts(@Nullable String foundId, boolean marked) {
    if (foundId != null && clusterId != null) {
      return foundId.equals(clusterId);
    }
    boolean isNode = marked || foundId != null;
    return isNode && (check == Check.MEMBER || Objects.equals(foundId, clusterId));
  }
}
