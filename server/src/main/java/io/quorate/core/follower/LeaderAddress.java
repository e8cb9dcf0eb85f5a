package io.quorate.core.follower;

import org.jspecify.annotations.Nullable;

/**
 * Where a leader is.
 *
 * @param forClients the URL that it advertises to clients, without a slash at the end
 * @param forNodes where other nodes reach it; null if a leader of an earlier release does not say
 */
public record LeaderAddress(String forClients, @Nullable String forNodes) {

  /**
   * Whether nodes reach it at another place than this URL. A node that begins to encrypt its
   * connections stays at the same.
   */
   public boolean isElsewhere(String url) {
    return forNodes != null && !place(forNodes).equals(place(url));
  }

  private static String place(String url) {
    return url.substring(url.indexOf("://") + 1);
  }
}
