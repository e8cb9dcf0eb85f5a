package io.quorate.core.follower;

import org.jspecify.annotations.Nullable;

/**
 * A leader's URLs.
 *
 * @param forClients the URL advertised to clients, without a trailing slash
 * @param forNodes the peer URL; null if the leader's release does not send one
 */
public record LeaderAddress(String forClients, @Nullable String forNodes) {

  /**
   * Whether the peer URL is known and differs from this one. The scheme is ignored, so enabling TLS
   * is no difference.
   */
   public boolean isElsewhere(String url) {
    return forNodes != null && !withoutScheme(forNodes).equals(withoutScheme(url));
  }

  private static String withoutScheme(String url) {
    return url.substring(url.indexOf("://") + 1);
  }
}
