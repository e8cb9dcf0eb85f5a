package io.quorate.access;

import io.quorate.access.Secrets.Hash;
import io.quorate.command.Base64Text;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A parsed Authorization header.
 *
 * <pre>
 *  Bearer token                         RFC 6750
 *  Basic  Base64 of name ":" token      RFC 7617, from browsers and curl's -u
 * </pre>
 *
 * @param name the user name of Basic authentication; null for Bearer
 * @param hash of the token
 */
record Authorization(@Nullable String name, Hash hash) {

  private static final byte[] BEARER = "bearer ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] BASIC = "basic ".getBytes(StandardCharsets.US_ASCII);

  /** Parses a header value. Returns null unless it is well-formed Bearer or Basic. */
  static @Nullable Authorization of(byte[] value, int from, int to) {
    if (startsWith(value, from, to, BEARER)) {
      int start = skipSpaces(value, from + BEARER.length, to);
      return new Authorization(null, Secrets.hash(value, start, to));
    }
    if (!startsWith(value, from, to, BASIC)) {
      return null;
    }
    int start = skipSpaces(value, from + BASIC.length, to);
    byte[] pair = Base64Text.tryDecode(value, start, to);
    if (pair == null) {
      return null;
    }
    int colon = 0;
    while (colon < pair.length && pair[colon] != ':') {
      colon++;
    }
    return colon == pair.length
        ? null
        : new Authorization(
            new String(pair, 0, colon, StandardCharsets.UTF_8),
            Secrets.hash(pair, colon + 1, pair.length));
  }

  private static int skipSpaces(byte[] value, int from, int to) {
    int at = from;
    while (at < to && value[at] == ' ') {
      at++;
    }
    return at;
  }

  private static boolean startsWith(byte[] value, int from, int to, byte[] lowerCase) {
    if (to - from < lowerCase.length) {
      return false;
    }
    for (int i = 0; i < lowerCase.length; i++) {
      byte b = value[from + i];
      if ((b >= 'A' && b <= 'Z' ? b | 0x20 : b) != lowerCase[i]) {
        return false;
      }
    }
    return true;
  }

  /** Whether the user name, if there is one, matches this account. */
  boolean matchesAccount(String account) {
    return name == null || name.isEmpty() || name.equals(account);
  }
}
