package io.quorate.client.http;

import java.net.IDN;
import java.net.InetAddress;
import java.net.URL;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a node listens: {@code http://host:port}.
 *
 * @param encrypted whether the scheme is {@code https}
 * @param path the prefix under which a proxy serves the node, without a final slash; usually empty
 */
public record NodeUrl(String host, int port, boolean encrypted, String path) {
  /** Describes a valid value in the message of a flag that takes a URL. */
  public static final String EXPECTED_FORMAT = "a URL like http://127.0.0.1:8080";

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /** Not {@link java.net.URI}: it rejects names with an underscore, which compose projects have. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i:http(?<tls>s)?)://(?<host>\\[[^\\]]+]|[\\p{L}\\p{M}\\p{N}._-]+)(:(?<port>[0-9]{1,5})?)?"
              + "(?<path>(/([\\w.~!$&'()*+,;=:@/-]|%\\p{XDigit}{2})*+)?)");

  private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?[0-9]+\\.?");

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4][0-9]|[01]?[0-9]?[0-9])(\\.(?=.)|$)){4}");

  /** A URL without a path. */
  public NodeUrl(String host, int port, boolean encrypted) {
    this(host, port, encrypted, "");
  }

  /** Where a node listens without TLS. */
  public NodeUrl(String host, int port) {
    this(host, port, false);
  }

  /** Parses a URL; null if {@code text} is none, or has more than host and port. */
  public static @Nullable NodeUrl parse(String text) {
    NodeUrl url = parseWithPath(text);
    return url != null && url.path.isEmpty() ? url : null;
  }

  /** As {@link #parse}, but also accepts a path. */
  public static @Nullable NodeUrl parseWithPath(String text) {
    Matcher url = URL.matcher(text);
    if (!url.matches() || !isHost(url.group("host"))) {
      return null;
    }
    String digits = url.group("port");
    boolean encrypted = url.group("tls") != null;
    int defaultPort = encrypted ? HTTPS_PORT : HTTP_PORT;
    int port = digits == null ? defaultPort : Integer.parseInt(digits);
    try {
      // The percent sign before an IPv6 zone may be encoded (RFC 6874).
      String host = url.group("host").replaceFirst("%25(?=[a-zA-Z])", "%");
      String path = url.group("path").replaceFirst("/+$", "");
      return port == 0 || port > 65_535
          ? null
          : new NodeUrl(
              host.matches("\\[.*|([\\w-]+\\.?)++") ? host : IDN.toASCII(host),
              port,
              encrypted,
              path);
    } catch (IllegalArgumentException noName) {
      return null;
    }
  }

  private static boolean isHost(String text) {
    if (!text.startsWith("[")) {
      return IPV4.matcher(text).matches() || !ENDS_IN_NUMBER.matcher(text).matches();
    }
    try {
      // An address in brackets is only parsed, never looked up.
      return text.contains(":")
          && InetAddress.getAllByName(text.replaceFirst("%.*]", "]")).length > 0;
    } catch (UnknownHostException malformed) {
      return false;
    }
  }

  /** Whether the host is an IP address, which needs no look-up. */
  boolean isAddress() {
    return host.startsWith("[") || IPV4.matcher(host).matches();
  }

  /** The host for a socket address: an IPv6 address has no brackets. */
  public String socketHost() {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  /** {@code http://} or {@code https://}. */
  public String scheme() {
    return encrypted ? "https://" : "http://";
  }

  /** The value of a {@code Host} header, without the IPv6 zone, which is local to this machine. */
  public String authority() {
    int zone = host.indexOf('%');
    return (zone < 0 ? host : host.substring(0, zone) + "]") + ":" + port;
  }

  // Linking a record's generated equals and hashCode would slow the start of every command.
  @Override
  public final boolean equals(Object other) {
    return other instanceof NodeUrl that
        && host.equals(that.host)
        && port == that.port
        && encrypted == that.encrypted
        && path.equals(that.path);
  }

  @Override
  public final int hashCode() {
    return 31 * (31 * host.hashCode() + port) + path.hashCode();
  }

  @Override
  public String toString() {
    return scheme() + host + ":" + port + path;
  }
}
