package io.quorate.node;

import io.quorate.cluster.HttpUrl;
import io.quorate.node.config.NodeConfig;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where other nodes find a member, as far as its variables tell. A leader fills whichever node
 * responds there. All addresses are {@code host:port}.
 *
 * @param url the address in the node's URL
 * @param listening the bound address, with the machine's name for a wildcard
 * @param isWildcard whether the node listens on all addresses of its machine
 * @param peers the other nodes that the variables name; empty if they name none
 */
record MemberAddress(String url, String listening, boolean isWildcard, Set<String> peers) {

  private static final String LOOPBACK = "127.0.0.1";

  static MemberAddress of(NodeConfig config) {
    Addresses addresses = Addresses.of(config, config.port());
    String url = normalize(addresses.forNodes());
    return new MemberAddress(
        url,
        normalize(addresses.listening()),
        Addresses.isWildcard(config.bindAddress().host()),
        Stream.of(config.clusterUrls(), config.followerUrls(), config.spareFor())
            .flatMap(urls -> urls.stream().map(MemberAddress::normalize))
            .filter(peer -> !peer.equals(url))
            .collect(Collectors.toSet()));
  }

  /** A machine's name need not be valid in a URL. */
  private static String normalize(String url) {
    return HttpUrl.parse(url).map(MemberAddress::normalize).orElse(url);
  }

  private static String normalize(HttpUrl url) {
    String host = url.host().toLowerCase(Locale.ROOT);
    return (host.equals("localhost") ? LOOPBACK : host) + ":" + url.effectivePort();
  }

  /** The port in the node's URL. */
  String port() {
    return url.substring(url.lastIndexOf(':') + 1);
  }

  /**
   * Whether a leader could take one node for the other. The port alone does not tell, because
   * machines may share a home directory.
   */
  boolean overlaps(MemberAddress other) {
    return url.equals(other.url)
        || listening.equals(other.listening)
        || coversLoopbackOf(other)
        || other.coversLoopbackOf(this);
  }

  private boolean coversLoopbackOf(MemberAddress other) {
    return isWildcard && other.listening.equals(LOOPBACK + ":" + port());
  }

  /** False only if both name their peers, and have none in common. */
  boolean mayShareClusterWith(MemberAddress other) {
    return peers.isEmpty() || other.peers.isEmpty() || !Collections.disjoint(peers, other.peers);
  }
}
