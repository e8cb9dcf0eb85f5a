package io.quorate.admin.init;

import io.netty.util.NetUtil;
import io.quorate.cluster.HttpUrl;
import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A node as the command line names it: {@code HOST[:PORT][,NAME...]}.
 *
 * @param names what the certificate is valid for, beginning with the host of the URL
 */
record Host(HttpUrl url, List<String> names) {

  static final int DEFAULT_PORT = 8080;

  private static final String WILDCARD = "*.";
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern DNS_NAME =
      Pattern.compile("(?![0-9.]+$)" + LABEL + "(\\." + LABEL + ")*");

  static Host parse(String text) throws CommandException {
    List<String> names = names(text);
    String first = text.split(",", -1)[0];
    if (first.startsWith(WILDCARD) || List.of("0.0.0.0", "::").contains(names.get(0))) {
      throw invalid(first);
    }
    int port = url(first).port();
    return new Host(
        new HttpUrl("https", HttpUrl.inUrl(names.get(0)), port == 0 ? DEFAULT_PORT : port, ""),
        names);
  }

  /** Comma-separated names as a certificate has them: in ASCII, without ports and brackets. */
  static List<String> names(String text) throws CommandException {
    List<String> names = new ArrayList<>();
    for (String given : text.split(",", -1)) {
      String prefix = given.startsWith(WILDCARD) ? WILDCARD : "";
      String host = url(given.substring(prefix.length())).host();
      String name = host.replaceAll("[\\[\\]]|\\.$", "").toLowerCase(Locale.ROOT);
      if (!DNS_NAME.matcher(name).matches() && !isAddress(prefix + name)) {
        throw invalid(given);
      }
      names.add(prefix + name);
    }
    return names;
  }

  static boolean isAddress(String name) {
    return NetUtil.isValidIpV4Address(name)
        || (NetUtil.isValidIpV6Address(name) && !name.contains("%"));
  }

  /** All addresses of the machine, unless the host is a loopback address. */
  String bindAddress() {
    String name = names.get(0);
    if (name.matches("localhost|::1|127\\.[0-9.]+")) {
      return name;
    }
    return name.contains(":") ? "::" : "0.0.0.0";
  }

  private static HttpUrl url(String text) throws CommandException {
    String authority = isAddress(text) ? HttpUrl.inUrl(text) : text.replaceFirst("^https://", "");
    return HttpUrl.parse("https://" + authority)
        .filter(HttpUrl::isNodeUrl)
        .orElseThrow(() -> invalid(text));
  }

  private static CommandException invalid(String text) {
    return CommandException.badUsage(
        "HOST: got \""
            + text
            + "\"; takes the IP address or host name of a machine, without underscores, such as"
            + " node-1 or 10.0.0.1:8443");
  }
}
