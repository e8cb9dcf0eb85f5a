package io.quorate.http.access;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.text.PercentEncoding;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Protects a node whose clients need no token from DNS rebinding, in which a site points its own
 * name at the node. A page's read of its own origin can look like any other client's request, apart
 * from Host. So every request that comes through loopback must have a trusted name. Clients on the
 * network may use any alias, so of their requests only those that show a browser are checked.
 */
final class HostPolicy {

  /** Top-level domains that are reserved, or that Kubernetes uses. */
  private static final Pattern PRIVATE_DOMAIN =
      Pattern.compile(".*\\.(localhost|localdomain|local|internal|test|svc)");

  /**
   * The syntax of a name on the internet, which no IP address has. Most names in a container
   * network, such as {@code tasks.quorate_node} or {@code quorate-0.quorate-nodes}, end in no
   * possible top-level domain.
   */
  private static final Pattern PUBLIC_SYNTAX = Pattern.compile(".*\\.([a-z]+|xn--[^.]*)\\.*");

  private final AllowedOrigins origins;
  private final PortForwarders forwarders;
  private final boolean publishedOnLoopback;

  HostPolicy(AllowedOrigins origins, PortForwarders forwarders) {
    this.origins = origins;
    this.forwarders = forwarders;
    this.publishedOnLoopback = origins.isPublishedOnLoopback();
  }

  /** Restricts the names that a new connection may use, if it comes through loopback. */
  void onConnected(Caller caller) {
    if (comesThroughLoopback(caller)) {
      caller.restrictHosts(this::isTrusted);
    }
  }

  private boolean comesThroughLoopback(Caller caller) {
    InetAddress from = caller.address();
    return publishedOnLoopback
        || (from != null && (from.isLoopbackAddress() || forwarders.gateways().contains(from)))
        || (forwarders.ownAddress() && caller.isLocal());
  }

  /**
   * Why the request is refused; null if it is not. The fast path decodes only requests whose name
   * the caller may use. A peer may know this node by any name, and a page cannot imitate its POST,
   * which would have Origin.
   */
  @Nullable String refusal(Exchange exchange) {
    HttpHeaders headers = exchange.request().headers();
    String host = headers.isEmpty() ? null : headers.get(HttpHeaderNames.HOST);
    if (host == null || exchange.match().permission() == Permission.NOTHING) {
      return null;
    }
    boolean trusted =
        BrowserPolicy.isBrowser(headers)
            ? isTrusted(host)
            : exchange.request().isPeerRequest() || exchange.caller().mayUseHost(host);
    if (trusted || origins.allows(exchange) || isEncryptedOrProxied(exchange)) {
      return null;
    }
    String name = PercentEncoding.excerpt(name(host));
    return "to prevent DNS rebinding, this node without tokens refuses the unknown name "
        + name
        + ": use its IP address, set ADVERTISE_URL to this address, or add http://"
        + name
        + " to ALLOWED_ORIGINS";
  }

  /** Whether no site can have pointed this value of Host at the node. */
  private boolean isTrusted(String host) {
    String name = name(host);
    return !PUBLIC_SYNTAX.matcher(name).matches()
        || PRIVATE_DOMAIN.matcher(name).matches()
        || origins.knowsHost(name);
  }

  /** Over HTTPS, this node or its proxy has a certificate for the name. A page cannot set Via. */
  private static boolean isEncryptedOrProxied(Exchange exchange) {
    return exchange.caller().isEncrypted()
        || exchange.request().headers().contains(HttpHeaderNames.VIA)
        || BrowserPolicy.usesHttps(exchange.request().headers());
  }

  private static String name(String host) {
    return host.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "").replaceFirst("\\.$", "");
  }
}
