package io.quorate.replication.api;

import io.netty.util.NetUtil;
import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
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

  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>(?i:https?))://"
              + "(?<host>\\[[^\\]/]+]|[\\p{L}\\p{M}\\p{N}._-]+)"
              + "(:(?<port>[0-9]{0,5}))?"
              + "(?<path>(/[a-zA-Z0-9._~!$&'()*+,;=:@/%-]*)?)");

  private static final Pattern NAME = Pattern.compile("([a-zA-Z0-9_-]+\\.)*[a-zA-Z0-9_-]+\\.?");
  private static final Pattern BAD_PERCENT_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");
  private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?[0-9]+\\.?");

  /** A URL may spell the percent sign before a zone as {@code %25} (RFC 6874). */
  private static final Pattern SCOPED =
      Pattern.compile("(?<address>[^%]+)(%(25(?=[a-zA-Z]))?(?<zone>[a-zA-Z0-9._~-]+))?");

  private static final int MAX_NAME_LENGTH = 253;

  /**
   * Parses a URL; empty if the text is not a URL, or has other parts, such as a user or a query.
   */
  public static Optional<HttpUrl> parse(String text) {
    Matcher url = URL.matcher(text);
    if (!url.matches() || BAD_PERCENT_ESCAPE.matcher(url.group("path")).find()) {
      return Optional.empty();
    }
    String digits = url.group("port");
    int port = digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
    if (port > 0xffff || (port == 0 && digits != null && !digits.isEmpty())) {
      return Optional.empty();
    }
    String path = url.group("path").replaceAll("/+$", "");
    return host(url.group("host"))
        .map(host -> new HttpUrl(url.group("scheme").toLowerCase(Locale.ROOT), host, port, path));
  }

  private static Optional<String> host(String text) {
    if (text.startsWith("[")) {
      Matcher scoped = SCOPED.matcher(text.substring(1, text.length() - 1));
      if (!scoped.matches() || !isIpv6(scoped.group("address"))) {
        return Optional.empty();
      }
      String zone = scoped.group("zone");
      return Optional.of("[" + scoped.group("address") + (zone == null ? "" : "%" + zone) + "]");
    }
    String name = toAscii(text);
    boolean valid =
        name.length() <= MAX_NAME_LENGTH
            && NAME.matcher(name).matches()
            && (!ENDS_IN_NUMBER.matcher(name).matches() || NetUtil.isValidIpV4Address(name));
    return valid ? Optional.of(name) : Optional.empty();
  }

  private static String toAscii(String name) {
    if (name.chars().allMatch(c -> c < 0x80)) {
      return name;
    }
    try {
      return IDN.toASCII(name);
    } catch (IllegalArgumentException noName) {
      return "";
    }
  }

  /** Whether the text is an IPv6 address without brackets and zone. Makes no DNS query. */
  public static boolean isIpv6(String text) {
    try {
      return text.indexOf(':') >= 0
          && text.indexOf('%') < 0
          && InetAddress.getByName("[" + text + "]") != null;
    } catch (UnknownHostException none) {
      return false;
    }
  }

  /** An address or a name as the host of a URL: an IPv6 address gets brackets. */
  public static String inUrl(String address) {
    return address.indexOf(':') >= 0 && !address.startsWith("[") ? "[" + address + "]" : address;
  }

  /** Whether nodes can use this URL among themselves: without a path prefix. */
  public boolean isNodeUrl() {
    return path.isEmpty();
  }

  public boolean isEncrypted() {
    return scheme.equals("https");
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
