package io.quorate.cluster;

import java.util.List;
import java.util.Locale;

/**
 * A node's name, addresses and process identity.
 *
 * @param id the node's name
 * @param advertiseUrl the URL that the node advertises to clients, without a slash at the end
 * @param nodeUrl where other nodes reach it
 * @param clusterUrls the nodes of a new cluster, as configured; empty if there is no such list
 * @param transport {@code epoll}, {@code io_uring} or {@code nio}
 * @param incarnation random
 * @param startedNanos when the node started, {@link System#nanoTime}
 */
public record Identity(
    String id,
    String advertiseUrl,
    String nodeUrl,
    List<HttpUrl> clusterUrls,
    String transport,
    long incarnation,
    long startedNanos) {

  public String incarnationHex() {
    return String.format(Locale.ROOT, "%016x", incarnation);
  }

  public long uptimeMillis() {
    return (System.nanoTime() - startedNanos) / 1_000_000;
  }
}
