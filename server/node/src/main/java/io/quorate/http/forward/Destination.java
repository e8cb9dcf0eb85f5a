package io.quorate.http.forward;

import org.jspecify.annotations.Nullable;

/**
 * Where a connection has to lead.
 *
 * @param checked whether the connection must pass the {@link ConnectionCheck} before it is used
 * @param clusterId what that check expects; null while this node's cluster has no ID
 */
record Destination(String url, boolean checked, @Nullable String clusterId) {

  /** A node of this cluster. */
  static Destination node(String url, @Nullable String clusterId) {
    return new Destination(url, /* checked= */ true, clusterId);
  }

  /** Whatever responds at the URL. Such a connection must not be sent a client's token. */
  static Destination anyServer(String url) {
    return new Destination(url, /* checked= */ false, null);
  }
}
