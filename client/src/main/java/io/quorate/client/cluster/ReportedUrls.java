package io.quorate.client.cluster;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a URL that a node has reported may get the client's token. Seen from the client,
 * as through a tunnel, such a URL can lead to another cluster.
 */
public final class ReportedUrls {
  static final Request STATUS = Request.get("/v1/status");

  private ReportedUrls() {}

  /**
   * Whether the client has no token, or a node of this cluster responds at the URL.
   *
   * @param clusterId null if the cluster has no ID yet
   */
  public static boolean isSafeToUse(
      Transport transport, NodeUrl url, @Nullable String clusterId, Duration timeout) {
    try {
      return !transport.credentials().hasToken()
          || namesCluster(transport.sendAnonymously(url, STATUS, timeout), clusterId);
    } catch (IOException unreachable) {
      return false;
    }
  }

  /** Whether a status, or the 401 in its place, comes from a node of this cluster. */
  static boolean namesCluster(Response response, @Nullable String clusterId) {
    return clusterId != null && clusterId.equals(response.json().getString("cluster_id"));
  }
}
