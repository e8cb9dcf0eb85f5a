package io.quorate.node;

import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.node.config.NodeConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The id and the URLs of a node.
 *
 * @param id the node's name in status and logs
 * @param listening the URL of the bound address
 * @param forNodes where other nodes reach this node
 * @param forClients where clients are redirected to; may be a proxy
 * @param isGuessed whether both URLs have a host's or container's name, for lack of a setting
 */
record Addresses(
    String id, String listening, String forNodes, String forClients, boolean isGuessed) {

  private static final String FALLBACK_HOST = "localhost";

  /**
   * Returns the configured addresses, and derives missing ones from the bound address.
   *
   * @param port the port that the node listens on
   */
  static Addresses of(NodeConfig config, int port) {
    String bound = host(config.bindAddress().host()) + ":" + port;
    String id = config.nodeId().orElse(bound);
    boolean encrypted = config.credentials().tls() == Credentials.Tls.REQUIRED;
    String scheme = encrypted ? "https://" : "http://";
    String forNodes =
        config
            .nodeUrl()
            .map(url -> encrypted ? url.encrypted() : url)
            .map(HttpUrl::toString)
            .orElse(scheme + id);
    String forClients = config.advertiseUrl().map(HttpUrl::toString).orElse(forNodes);
    boolean isGuessed =
        (config.nodeId().isEmpty() || config.hasGuessedId())
            && config.nodeUrl().isEmpty()
            && config.advertiseUrl().isEmpty()
            && isWildcard(config.bindAddress().host());
    return new Addresses(id, scheme + bound, forNodes, forClients, isGuessed);
  }

  /** All URLs under which this node was told that it is reached. */
  List<HttpUrl> urls() {
    return Stream.of(listening, forNodes, forClients)
        .flatMap(url -> HttpUrl.parse(url).stream())
        .toList();
  }

  /**
   * The host to put in URLs: the bind address, or this machine's host name for a wildcard address.
   */
  static String host(String bindAddress) {
    if (isWildcard(bindAddress)) {
      return localHostName();
    }
    return HttpUrl.inUrl(bindAddress);
  }

  static boolean isWildcard(String bindAddress) {
    try {
      return InetAddress.getByName(bindAddress).isAnyLocalAddress();
    } catch (UnknownHostException unresolved) {
      return false;
    }
  }

  private static String localHostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unresolved) {
      return FALLBACK_HOST;
    }
  }
}
