package io.quorate.cluster;

import io.netty.util.NetUtil;
import io.quorate.client.http.NodeUrl;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URL of a node, or of a proxy in front of it.
 *
 * <pre>
 *  url   = ( "http" / "https" ) "://" host [ ":" port ] [ path ]
 *  host  = name / IPv4 address / "[" IPv6 address [ "%" zone ] "]"
 *  name  = letters, digits, "-", "_" and "."; other letters as RFC 3490 spells them in ASCII
 * </pre>
 *
 * {@link java.net.URI} finds no host whose name has an underscore, as names in compose projects do.
 *
 * <p>Two URLs are equal if they name the same endpoint. The case of the host's letters, a dot at
 * its end, an explicit default port and encryption make no difference.
 *
 * @param scheme {@code http} or {@code https}
 * @param host as it was written, an IPv6 address in brackets
 * @param port 0 for the scheme's default port
 * @param path without a slash at its end; empty if there is none
 */
public record HttpUrl(String scheme, String host, int port, String path) {

  /** Stricter than a client: a name has no empty label, and a zone no special characters. */
  private static final Pattern HOST =
      Pattern.compile("([\\w-]+\\.)*[\\w-]+\\.?|\\[[^%]+(%[\\w.~-]+)?]");

  private static final Pattern WITH_PORT = Pattern.compile("\\w+://[^/]*:[0-9]+(/.*)?");

  private static final int MAX_NAME_LENGTH = 253;

  /**
   * Parses a URL; empty if the text is not a URL, or has other parts, such as a user or a query.
   */
  public static Optional<HttpUrl> parse(String text) {
    boolean hasPort = WITH_PORT.matcher(text).matches();
    return Optional.ofNullable(NodeUrl.parseWithPath(text))
        .filter(url -> url.host().length() <= MAX_NAME_LENGTH && HOST.matcher(url.host()).matches())
        .map(
            url ->
                new HttpUrl(
                    url.encrypted() ? "https" : "http",
                    url.host(),
                    hasPort ? url.port() : 0,
                    url.path()));
  }

  /** An address or a name as the host of a URL: an IPv6 address gets brackets. */
  public static String inUrl(String address) {
    return address.indexOf(':') >= 0 && !address.startsWith("[") ? "[" + address + "]" : address;
  }

  /** Whether nodes can use this URL among themselves: without a path prefix. */
  public boolean isNodeUrl() {
    return path.isEmpty();
  }

  /**
   * Whether the URL means loopback on every machine. Names are not resolved, because many machines
   * resolve their own name to a loopback address.
   */
  public boolean isLoopback() {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    return literal == null ? host.equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
  }

  public boolean isEncrypted() {
    return scheme.equals("https");
  }

  /**
   * Whether this peer may be reached only with TLS. A stored https URL outlives its cluster's TLS,
   * so the same endpoint with http in CLUSTER_URLS permits plain HTTP.
   */
  public boolean requiresTls(List<HttpUrl> clusterUrls) {
    return isEncrypted()
        && clusterUrls.stream().filter(this::equals).allMatch(HttpUrl::isEncrypted);
  }

  /** The same endpoint with the scheme {@code https}. */
  public HttpUrl encrypted() {
    return new HttpUrl("https", host, effectivePort(), path);
  }

  /** The host, and the port if the URL has one. */
  public String authority() {
    return port == 0 ? host : host + ":" + port;
  }

  /**
   * The value of the Host header. Omits the zone of an address such as {@code [fe80::2%eth0]:80},
   * because a zone has a meaning only on this machine.
   */
  public String hostHeader() {
    int zone = host.indexOf('%');
    return (zone < 0 ? host : host.substring(0, zone) + "]") + ":" + effectivePort();
  }

  /** The port to connect to. */
  public int effectivePort() {
    return port != 0 ? port : scheme.equals("http") ? 80 : 443;
  }

  /** Whether the text is a URL for the same endpoint. */
  public boolean matches(String text) {
    return parse(text).filter(this::equals).isPresent();
  }

  public static boolean areSame(String one, String other) {
    return parse(one).filter(url -> url.matches(other)).isPresent();
  }

  private String endpoint() {
    String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return name.toLowerCase(Locale.ROOT) + ":" + effectivePort() + path;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HttpUrl url && endpoint().equals(url.endpoint());
  }

  @Override
  public int hashCode() {
    return endpoint().hashCode();
  }

  /** The URL as it was written, but without slashes at its end. */
  @Override
  public String toString() {
    return scheme + "://" + authority() + path;
  }
}
