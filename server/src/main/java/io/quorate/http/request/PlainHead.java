package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.PlainRequest.Form;
import io.quorate.http.text.HostName;
import io.quorate.http.text.Query;
import io.quorate.replication.api.NodeServices;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads the head of a plain request: one that has only one possible reading, breaks no rule and no
 * limit, and asks for nothing beyond its first line and its Content-Length. Any other request is
 * left to {@link RequestDecoder}.
 *
 * <pre>
 *  head    = beginning [ key [ "?" query ] ] " HTTP/1.1" CRLF *( field CRLF ) CRLF
 *  beginning                            a method, a space and the path of a form: "GET /v1/kv/"
 *  key     = 1*512( letter / digit / one of -._~!$&amp;'()*+,;=:@/ )    where the form has one
 *  query   = 1*( letter / digit / one of -._~=&amp; )
 *
 *  field   = "Host:" *SP a {@link HostName} that is not empty            exactly once
 *          / "Content-Length:" *SP 1*9digit                             once with a body, else never
 *          / "Connection:" *SP "keep-alive"
 *          / "Accept:" *SP "*" "/*"
 *          / ( "User-Agent:" / "Accept-Encoding:" / "Content-Type:" ) *( SP / visible )
 *          / "Authorization:" *SP *( SP / visible )                     at most once
 *          / "Quorate-Cluster:" *SP 16hexdigit                          at most once
 * </pre>
 *
 * Field names and keep-alive may be in any letter case; SP is a space, visible is 0x21 to 0x7e.
 * Each thread has one instance: what it has read is valid until the thread reads the next head.
 */
public final class PlainHead {

  /** Most heads are shorter, and are copied at once. */
  private static final int FIRST_BYTES = 512;

  private static final int MOST_BYTES = 2048;
  private static final int MOST_LENGTH_DIGITS = 9;

  private static final int CLUSTER_DIGITS = 16;
  private static final int KEY = 1;
  private static final int QUERY = 2;
  private static final int VALUE = 4;

  /** What each byte may be part of. */
  private static final byte[] PART_OF = partOf();

  private static final AsciiString END_OF_LINE = AsciiString.cached(" HTTP/1.1\r\n");
  private static final AsciiString HOST_NAME = AsciiString.cached("host:");
  private static final AsciiString LENGTH_NAME = AsciiString.cached("content-length:");
  private static final AsciiString CONNECTION_NAME = AsciiString.cached("connection:");
  private static final AsciiString ACCEPT_NAME = AsciiString.cached("accept:");
  private static final AsciiString LOGIN_NAME = AsciiString.cached("authorization:");
  private static final AsciiString AGENT_NAME = AsciiString.cached("user-agent:");
  private static final AsciiString ENCODING_NAME = AsciiString.cached("accept-encoding:");
  private static final AsciiString TYPE_NAME = AsciiString.cached("content-type:");
  private static final AsciiString CLUSTER_NAME = AsciiString.cached(NodeServices.CLUSTER + ":");
  private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
  private static final AsciiString ANYTHING = AsciiString.cached("*/*");

  private static final FastThreadLocal<PlainHead> OF_THREAD =
      new FastThreadLocal<>() {
        @Override
        protected PlainHead initialValue() {
          return new PlainHead();
        }
      };

  /** The copied part of the head, followed by a zero, which no rule accepts. */
  private final byte[] bytes = new byte[MOST_BYTES + 1];

  /** Index of the next byte to read. */
  private int at;

  private int keyStart;
  private int keyEnd;
  private int queryEnd;
  private boolean hostSeen;
  private int contentLength;
  private int loginStart;

  /** 0 if the head has no login. */
  private int loginEnd;

  /** The last query that was read: many requests in a row have the same. */
  private Query lastQuery = Query.NONE;

  private boolean clusterSeen;

  /** The last cluster ID that was read: all appends have the same. */
  private String lastCluster = "";

  private PlainHead() {}

  static PlainHead ofThisThread() {
    return OF_THREAD.get();
  }

  private static byte[] partOf() {
    byte[] partOf = new byte[256];
    for (int c = ' '; c <= '~'; c++) {
      boolean common = Character.isLetterOrDigit(c) || "-._".indexOf(c) >= 0;
      partOf[c] =
          (byte)
              (VALUE
                  | (common || "~!$&'()*+,;=:@/".indexOf(c) >= 0 ? KEY : 0)
                  | (common || "~=&".indexOf(c) >= 0 ? QUERY : 0));
    }
    return partOf;
  }

  /**
   * Reads the head at the reader index of {@code in}, and leaves the index there.
   *
   * @param mostBytes longest head
   * @return the form of the request; null if its head is incomplete or not plain
   */
  @Nullable Form read(ByteBuf in, Form[] forms, int mostBytes) {
    int there = Math.min(in.readableBytes(), Math.min(mostBytes, MOST_BYTES));
    int copied = Math.min(there, FIRST_BYTES);
    copy(in, copied);
    for (Form form : forms) {
      if (beginsAs(form.beginning())) {
        return isPlain(form) || (copied < there && isPlainIn(in, there, form)) ? form : null;
      }
    }
    return null;
  }

  private boolean isPlainIn(ByteBuf in, int count, Form form) {
    copy(in, count);
    return isPlain(form);
  }

  private void copy(ByteBuf in, int count) {
    in.getBytes(in.readerIndex(), bytes, 0, count);
    bytes[count] = 0;
  }

  /** How long the head is. */
  int length() {
    return at;
  }

  /** The declared length of the body; -1 if there is no body. */
  int contentLength() {
    return contentLength;
  }

  /** Whether it has the field Authorization. */
  boolean hasLogin() {
    return loginEnd > 0;
  }

  /** Who sent the request. */
  Login login(Caller caller) {
    return !hasLogin() ? caller.login() : caller.login(bytes, loginStart, loginEnd);
  }

  /** The value of Quorate-Cluster; null if there is none. */
  @Nullable String cluster() {
    return clusterSeen ? lastCluster : null;
  }

  Key key() {
    return new Key(Arrays.copyOfRange(bytes, keyStart, keyEnd));
  }

  Query query() {
    if (queryEnd == keyEnd) {
      return Query.NONE;
    }
    if (!isQuery(lastQuery.text())) {
      lastQuery =
          new Query(
              new String(bytes, keyEnd + 1, queryEnd - keyEnd - 1, StandardCharsets.US_ASCII));
    }
    return lastQuery;
  }

  private boolean isQuery(String text) {
    int start = keyEnd + 1;
    if (text.length() != queryEnd - start) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (bytes[start + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean isPlain(Form form) {
    at = form.beginning().length;
    keyEnd = at;
    queryEnd = at;
    hostSeen = false;
    clusterSeen = false;
    contentLength = -1;
    loginEnd = 0;
    if ((form.keyed() && !takeKey()) || !take(END_OF_LINE)) {
      return false;
    }
    while (bytes[at] != '\r') {
      if (!takeField()) {
        return false;
      }
    }
    return endOfLine() && hostSeen && form.bodied() == (contentLength >= 0);
  }

  private boolean takeKey() {
    keyStart = at;
    skip(KEY);
    keyEnd = at;
    if (bytes[at] == '?') {
      at++;
      skip(QUERY);
    }
    queryEnd = at;
    return keyEnd > keyStart && keyEnd - keyStart <= Key.MAX_BYTES && queryEnd != keyEnd + 1;
  }

  /** False for a field that is not named here: it may mean something. */
  private boolean takeField() {
    return switch (bytes[at] | 0x20) {
      case 'h' -> take(HOST_NAME) && host();
      case 'q' -> take(CLUSTER_NAME) && clusterOnce();
      case 'u' -> take(AGENT_NAME) && anyValue();
      case 'a' ->
          take(ACCEPT_NAME)
              ? value(ANYTHING)
              : take(LOGIN_NAME) ? loginOnce() : take(ENCODING_NAME) && anyValue();
      case 'c' ->
          take(LENGTH_NAME)
              ? contentLengthOnce()
              : take(CONNECTION_NAME) ? value(KEEP_ALIVE) : take(TYPE_NAME) && anyValue();
      default -> false;
    };
  }

  private boolean host() {
    boolean again = hostSeen;
    hostSeen = true;
    skipSpaces();
    int start = at;
    at = HostName.end(bytes, start, bytes.length);
    return !again && at > start && endOfLine();
  }

  private boolean contentLengthOnce() {
    boolean again = contentLength >= 0;
    skipSpaces();
    int start = at;
    int number = 0;
    while (bytes[at] >= '0' && bytes[at] <= '9' && at - start < MOST_LENGTH_DIGITS) {
      number = 10 * number + bytes[at++] - '0';
    }
    contentLength = number;
    return !again && at > start && endOfLine();
  }

  private boolean loginOnce() {
    boolean again = loginEnd > 0;
    skipSpaces();
    loginStart = at;
    skip(VALUE);
    loginEnd = at;
    while (loginEnd > loginStart && bytes[loginEnd - 1] == ' ') {
      loginEnd--;
    }
    return !again && endOfLine();
  }

  private boolean clusterOnce() {
    boolean again = clusterSeen;
    clusterSeen = true;
    skipSpaces();
    int start = at;
    boolean same = !lastCluster.isEmpty();
    while (at - start < CLUSTER_DIGITS && HexFormat.isHexDigit(bytes[at])) {
      same = same && bytes[at] == lastCluster.charAt(at - start);
      at++;
    }
    if (again || at - start < CLUSTER_DIGITS) {
      return false;
    }
    if (!same) {
      lastCluster = new String(bytes, start, CLUSTER_DIGITS, StandardCharsets.US_ASCII);
    }
    return endOfLine();
  }

  private boolean value(AsciiString expected) {
    skipSpaces();
    return take(expected) && endOfLine();
  }

  private boolean anyValue() {
    skip(VALUE);
    return endOfLine();
  }

  private boolean endOfLine() {
    boolean ends = bytes[at] == '\r' && bytes[at + 1] == '\n';
    at += ends ? 2 : 0;
    return ends;
  }

  private void skipSpaces() {
    while (bytes[at] == ' ') {
      at++;
    }
  }

  private void skip(int part) {
    while ((PART_OF[bytes[at] & 0xff] & part) != 0) {
      at++;
    }
  }

  private boolean take(AsciiString expected) {
    boolean is = is(expected, at);
    at += is ? expected.length() : 0;
    return is;
  }

  private boolean beginsAs(byte[] beginning) {
    return Arrays.equals(bytes, 0, beginning.length, beginning, 0, beginning.length);
  }

  /** Lower-case letters of {@code expected} match either case. */
  private boolean is(AsciiString expected, int start) {
    byte[] wanted = expected.array();
    for (int i = 0; i < wanted.length; i++) {
      byte b = bytes[start + i];
      byte c = wanted[i];
      if (b != c && (c < 'a' || c > 'z' || (b | 0x20) != c)) {
        return false;
      }
    }
    return true;
  }
}
