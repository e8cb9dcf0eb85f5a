package io.quorate.core.view;

import org.jspecify.annotations.Nullable;

/**
 * A leader's URLs.
 *
 * @param clientUrl the URL advertised to clients, without a trailing slash
 * @param peerUrl the peer URL; null if the leader's release does not send one
 */
public record LeaderAddress(String clientUrl, @Nullable String peerUrl) {

  /**
   * Whether the peer URL is known and differs from this one. The scheme is ignored, so enabling TLS
   * is no difference.
   */
  public boolean differsFrom(String url) {
    return peerUrl != null && !withoutScheme(peerUrl).equals(withoutScheme(url));
  }

  private static String withoutScheme(String url) {
    return url.substring(url.indexOf("://") + 1);
  }
}
