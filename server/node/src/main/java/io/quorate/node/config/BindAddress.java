package io.quorate.node.config;

import io.quorate.cluster.HttpUrl;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * Where a node listens. Without BIND_ADDRESS, only a node whose clients need a token is reachable
 * from other machines.
 *
 * @param host an IP address or a host name
 * @param isConfined whether the node listens on loopback because it has neither BIND_ADDRESS nor
 *     AUTH_FILE
 */
public record BindAddress(String host, boolean isConfined) {

  /** Says why other machines cannot reach a confined node, and what to do. */
  public static final String CONFINED =
      "a node without AUTH_FILE listens only on loopback;"
          + " secure it, or set BIND_ADDRESS=0.0.0.0 to serve anyone who reaches its port";

  private static final String ALL_ADDRESSES = "0.0.0.0";
  private static final String LOOPBACK = "127.0.0.1";

  /**
   * Reads BIND_ADDRESS. Refuses a confined node whose variables name other machines.
   *
   * @param peers the other nodes that the variables name
   */
  static BindAddress read(Environment environment, List<HttpUrl> peers)
      throws InvalidVariableException {
    Optional<String> given = environment.get(Variable.BIND_ADDRESS);
    if (given.isPresent()) {
      requireResolvable(given.get());
      return new BindAddress(given.get(), false);
    }
    if (environment.get(Variable.AUTH_FILE).isPresent()) {
      return new BindAddress(ALL_ADDRESSES, false);
    }
    String host = LOOPBACK;
    Optional<HttpUrl> ownUrl = environment.nodeUrl(Variable.NODE_URL);
    Variable source = ownUrl.isPresent() ? Variable.NODE_URL : Variable.NODE_ID;
    if (ownUrl.isEmpty()) {
      ownUrl = environment.get(Variable.NODE_ID).flatMap(id -> HttpUrl.parse("http://" + id));
    }
    if (ownUrl.isPresent()) {
      requireLoopback(source.name(), ownUrl.get());
      host = ownUrl.get().host();
    }
    // Nodes on other machines would take this node's loopback URL for one of their own.
    for (HttpUrl url : peers) {
      requireLoopback("the list of nodes", url);
    }
    return new BindAddress(host, true);
  }

  private static void requireLoopback(String source, HttpUrl url) throws InvalidVariableException {
    if (!url.isLoopback()) {
      throw InvalidVariableException.unset(
          Variable.BIND_ADDRESS, source + " names " + url.host() + ", but " + CONFINED);
    }
  }

  private static void requireResolvable(String host) throws InvalidVariableException {
    try {
      InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      throw new InvalidVariableException(Variable.BIND_ADDRESS, host);
    }
  }
}
