package io.quorate.http.text;

import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;

/**
 * Validates the host in a Host header or request target (RFC 9112, section 3.2, and RFC 3986,
 * section 3.2.2).
 *
 * <pre>
 *  host    = ( name / "[" IPv6 address "]" ) [ ":" *digit ]
 *  name    = *( letter / digit / one of -._~!$&amp;'()*+,;= / "%" 2hexdigit )
 * </pre>
 *
 * IPvFuture literals, which begin with a v, are rejected because no such version exists.
 */
public final class HostName {

  /** The bytes allowed in a name, apart from percent-encoding. */
  private static final boolean[] IN_NAME = marked("-._~!$&'()*+,;=", 'z');

  private static final boolean[] IN_ADDRESS = marked(":.", 'f');

  private HostName() {}

  /** Marks these, the digits, and the letters up to {@code last} in either case. */
  private static boolean[] marked(String marks, char last) {
    boolean[] marked = new boolean[256];
    marks.chars().forEach(c -> marked[c] = true);
    for (char c = '0'; c <= '9'; c++) {
      marked[c] = true;
    }
    for (char c = 'a'; c <= last; c++) {
      marked[c] = true;
      marked[Character.toUpperCase(c)] = true;
    }
    return marked;
  }

  /** Whether the entire text is a valid host. */
  public static boolean isValid(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    return end(bytes, 0, bytes.length) == bytes.length;
  }

  /** Where the host that begins at {@code start} ends; {@code start} if there is none. */
  public static int end(byte[] bytes, int start, int limit) {
    int at =
        start < limit && bytes[start] == '['
            ? endOfAddress(bytes, start, limit)
            : endOfName(bytes, start, limit);
    if (at < limit && bytes[at] == ':') {
      at++;
      while (at < limit && bytes[at] >= '0' && bytes[at] <= '9') {
        at++;
      }
    }
    return at;
  }

  private static int endOfName(byte[] bytes, int start, int limit) {
    int at = start;
    while (at < limit) {
      if (IN_NAME[bytes[at] & 0xff]) {
        at++;
      } else if (bytes[at] == '%'
          && at + 2 < limit
          && isHex(bytes[at + 1])
          && isHex(bytes[at + 2])) {
        at += 3;
      } else {
        break;
      }
    }
    return at;
  }

  private static boolean isHex(byte b) {
    return PercentEncoding.hexDigit(AsciiString.b2c(b)) >= 0;
  }

  private static int endOfAddress(byte[] bytes, int start, int limit) {
    int at = start + 1;
    while (at < limit && IN_ADDRESS[bytes[at] & 0xff]) {
      at++;
    }
    return at < limit
            && bytes[at] == ']'
            && isAddress(new String(bytes, start + 1, at - start - 1, StandardCharsets.US_ASCII))
        ? at + 1
        : start;
  }

  /**
   * Validates an embedded IPv4 address separately, as Netty accepts one only after certain groups.
   */
  private static boolean isAddress(String text) {
    int tail = text.lastIndexOf(':') + 1;
    return text.indexOf('.') < 0
        ? NetUtil.isValidIpV6Address(text)
        : NetUtil.isValidIpV4Address(text.substring(tail))
            && NetUtil.isValidIpV6Address(text.substring(0, tail) + "0:0");
  }
}
