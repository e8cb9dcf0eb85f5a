package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.ReadOnlyHttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.FastPathRequest.Form;
import io.quorate.http.exchange.ForwardedFor;
import io.quorate.http.exchange.Request;
import io.quorate.http.text.AcceptHeader;
import io.quorate.http.text.HostName;
import io.quorate.http.text.Query;
import io.quorate.http.text.SequenceHeader;
import io.quorate.peer.format.Formats;
import io.quorate.replication.api.NodeServices;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Parses the head of a fast-path request: one that is unambiguous, violates no rule or limit, and
 * has no headers that affect its handling other than those below. Any other request is left to
 * {@link RequestDecoder}.
 *
 * <pre>
 *  head    = beginning [ key ] [ "?" query ] " HTTP/1.1" CRLF *( field CRLF ) CRLF
 *  beginning                            a method, a space and the path of a form: "GET /v1/kv/"
 *  key     = 1*512( letter / digit / one of -._~!$&amp;'()*+,;=:@/% )   where the form has one
 *  query   = 1*( letter / digit / one of -._~=&amp; )                     not in an append
 *
 *  field   = "Host:" *SP a {@link HostName} that is not empty            exactly once
 *          / "Content-Length:" *SP 1*9digit                             once with a body, else never
 *          / "Connection:" *SP ( "keep-alive" / "quorate-progress" )
 *          / "Accept:" *SP "*" "/*"
 *          / "Accept:" *SP "application/json" [ ";if=expiring" ]        at most once
 *          / ( "User-Agent:" / "Accept-Encoding:" / "Content-Type:" ) *( SP / visible )
 *          / "Authorization:" *SP *( SP / visible )                     at most once
 *          / "Quorate-Cluster:" *SP 16hexdigit                          at most once
 *          / "Via:" *SP "1.1 quorate"
 *          / "Quorate-Forwarded:" *SP 1*80( SP / visible )              at most once
 *          / "Idempotency-Key:" *SP a {@link SequenceHeader}            at most once
 * </pre>
 *
 * Field names and keep-alive may be in any letter case; SP is a space, visible is 0x21 to 0x7e.
 * Each thread has one instance: its results are valid until the thread parses the next head.
 */
public final class FastPathHeadParser implements FastPathRequest.Head {

  /** Size of the first copy, which covers most heads. */
  private static final int INITIAL_BYTES = 512;

  private static final int MAX_BYTES = 2048;
  private static final int MAX_LENGTH_DIGITS = 9;

  private static final int CLUSTER_DIGITS = 16;
  private static final int KEY = 1;
  private static final int QUERY = 2;
  private static final int VALUE = 4;

  /** The character classes of each byte, as a bit set. */
  private static final byte[] CHAR_CLASSES = charClasses();

  private static final AsciiString END_OF_LINE = AsciiString.cached(" HTTP/1.1\r\n");
  private static final AsciiString HOST_NAME = AsciiString.cached("host:");
  private static final AsciiString LENGTH_NAME = AsciiString.cached("content-length:");
  private static final AsciiString CONNECTION_NAME = AsciiString.cached("connection:");
  private static final AsciiString ACCEPT_NAME = AsciiString.cached("accept:");
  private static final AsciiString AUTHORIZATION_NAME = AsciiString.cached("authorization:");
  private static final AsciiString AGENT_NAME = AsciiString.cached("user-agent:");
  private static final AsciiString ENCODING_NAME = AsciiString.cached("accept-encoding:");
  private static final AsciiString TYPE_NAME = AsciiString.cached("content-type:");
  private static final AsciiString CLUSTER_NAME = AsciiString.cached(NodeServices.CLUSTER + ":");
  private static final AsciiString SEQUENCE_NAME = AsciiString.cached(SequenceHeader.NAME + ":");
  private static final AsciiString VIA_NAME = AsciiString.cached("via:");
  private static final AsciiString FORWARDED_NAME = AsciiString.cached(Request.FORWARDED + ":");
  private static final AsciiString VIA_FOLLOWER = AsciiString.cached(Request.VIA_FOLLOWER);
  private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
  private static final AsciiString PROGRESS = AsciiString.cached(Formats.PROGRESS);
  private static final AsciiString ANYTHING = AsciiString.cached("*/*");
  private static final AsciiString JSON = AsciiString.cached(AcceptHeader.JSON);
  private static final AsciiString JSON_IF_EXPIRING =
      AsciiString.cached(AcceptHeader.JSON_IF_EXPIRING);
  private static final HttpHeaders ACCEPTS_JSON =
      new ReadOnlyHttpHeaders(false, HttpHeaderNames.ACCEPT, JSON);
  private static final HttpHeaders ACCEPTS_JSON_IF_EXPIRING =
      new ReadOnlyHttpHeaders(false, HttpHeaderNames.ACCEPT, JSON_IF_EXPIRING);

  private static final FastThreadLocal<FastPathHeadParser> THREAD_LOCAL =
      new FastThreadLocal<>() {
        @Override
        protected FastPathHeadParser initialValue() {
          return new FastPathHeadParser();
        }
      };

  /** The copied part of the head, followed by a zero, which no rule accepts. */
  private final byte[] bytes = new byte[MAX_BYTES + 1];

  /** Index of the next byte to read. */
  private int at;

  private int keyStart;
  private int keyEnd;
  private int queryEnd;
  private boolean hostSeen;
  private int hostStart;
  private int hostEnd;
  private HttpHeaders headers = Request.NO_HEADERS;
  private int contentLength;
  private int loginStart;

  /** 0 if the head has no Authorization header. */
  private int loginEnd;

  /** The last parsed query, cached because consecutive requests often repeat it. */
  private Query lastQuery = Query.NONE;

  private boolean clusterSeen;

  /** The last parsed cluster ID, cached because all appends have the same one. */
  private String lastCluster = "";

  private @Nullable SequenceHeader sequence;

  private boolean viaSeen;
  private boolean forwardedSeen;

  /** The last parsed value of Quorate-Forwarded, cached like the query. */
  private String lastForwardedFor = "";

  private FastPathHeadParser() {}

  static FastPathHeadParser ofThisThread() {
    return THREAD_LOCAL.get();
  }

  private static byte[] charClasses() {
    byte[] charClasses = new byte[256];
    for (int c = ' '; c <= '~'; c++) {
      boolean common = Character.isLetterOrDigit(c) || "-._".indexOf(c) >= 0;
      charClasses[c] =
          (byte)
              (VALUE
                  | (common || "~!$&'()*+,;=:@/%".indexOf(c) >= 0 ? KEY : 0)
                  | (common || "~=&".indexOf(c) >= 0 ? QUERY : 0));
    }
    return charClasses;
  }

  /**
   * Parses the head at the reader index of {@code in}, without advancing the index.
   *
   * @param maxBytes maximum head length
   * @return the request's form, or null if the head is incomplete or does not qualify
   */
  @Nullable Form read(ByteBuf in, Form[] forms, int maxBytes) {
    int available = Math.min(in.readableBytes(), Math.min(maxBytes, MAX_BYTES));
    int copied = Math.min(available, INITIAL_BYTES);
    copy(in, copied);
    for (Form form : forms) {
      if (startsWith(form.linePrefix())) {
        return parse(form) || (copied < available && copyAndParse(in, available, form))
            ? form
            : null;
      }
    }
    return null;
  }

  private boolean copyAndParse(ByteBuf in, int count, Form form) {
    copy(in, count);
    return parse(form);
  }

  private void copy(ByteBuf in, int count) {
    in.getBytes(in.readerIndex(), bytes, 0, count);
    bytes[count] = 0;
  }

  /** Returns the length of the head. */
  int length() {
    return at;
  }

  @Override
  public int contentLength() {
    return contentLength;
  }

  /** Whether the caller may use the head's value of Host. */
  boolean hasAllowedHost(Caller caller) {
    return caller.mayUseHost(bytes, hostStart, hostEnd);
  }

  @Override
  public boolean hasLogin() {
    return loginEnd > 0;
  }

  @Override
  public Login login(Caller caller) {
    return hasLogin() ? caller.login(bytes, loginStart, loginEnd, viaSeen) : caller.login(viaSeen);
  }

  @Override
  public @Nullable String cluster() {
    return clusterSeen ? lastCluster : null;
  }

  @Override
  public @Nullable SequenceHeader sequence() {
    return sequence;
  }

  @Override
  public @Nullable String forwardedFor() {
    return forwardedSeen ? lastForwardedFor : null;
  }

  @Override
  public HttpHeaders headers() {
    return headers;
  }

  @Override
  public byte[] key() {
    return Arrays.copyOfRange(bytes, keyStart, keyEnd);
  }

  @Override
  public Query query() {
    if (queryEnd == keyEnd) {
      return Query.NONE;
    }
    if (!hasText(keyEnd + 1, queryEnd, lastQuery.text())) {
      lastQuery =
          new Query(
              new String(bytes, keyEnd + 1, queryEnd - keyEnd - 1, StandardCharsets.US_ASCII));
    }
    return lastQuery;
  }

  private boolean hasText(int start, int end, String text) {
    if (text.length() != end - start) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (bytes[start + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean parse(Form form) {
    at = form.linePrefix().length;
    keyEnd = at;
    queryEnd = at;
    hostSeen = false;
    headers = Request.NO_HEADERS;
    clusterSeen = false;
    viaSeen = false;
    forwardedSeen = false;
    sequence = null;
    contentLength = -1;
    loginEnd = 0;
    if ((form.hasKey() && !consumeKey())
        || (form.route().isForKeys() && !consumeQuery())
        || !consume(END_OF_LINE)) {
      return false;
    }
    while (bytes[at] != '\r') {
      if (!consumeHeader()) {
        return false;
      }
    }
    return endOfLine() && hostSeen && form.hasBody() == (contentLength >= 0);
  }

  private boolean consumeKey() {
    keyStart = at;
    skip(KEY);
    keyEnd = at;
    return keyEnd > keyStart && keyEnd - keyStart <= Key.MAX_BYTES;
  }

  private boolean consumeQuery() {
    if (bytes[at] == '?') {
      at++;
      skip(QUERY);
    }
    queryEnd = at;
    return queryEnd != keyEnd + 1;
  }

  /** Returns false for any header not listed here, because it may affect the request. */
  private boolean consumeHeader() {
    return switch (bytes[at] | 0x20) {
      case 'h' -> consume(HOST_NAME) && host();
      case 'i' -> consume(SEQUENCE_NAME) && sequenceOnce();
      case 'q' ->
          consume(CLUSTER_NAME) ? clusterOnce() : consume(FORWARDED_NAME) && forwardedOnce();
      case 'v' -> consume(VIA_NAME) && via();
      case 'u' -> consume(AGENT_NAME) && anyValue();
      case 'a' ->
          consume(ACCEPT_NAME)
              ? accept()
              : consume(AUTHORIZATION_NAME) ? loginOnce() : consume(ENCODING_NAME) && anyValue();
      case 'c' ->
          consume(LENGTH_NAME)
              ? contentLengthOnce()
              : consume(CONNECTION_NAME) ? connection() : consume(TYPE_NAME) && anyValue();
      default -> false;
    };
  }

  private boolean host() {
    boolean duplicate = hostSeen;
    hostSeen = true;
    skipSpaces();
    hostStart = at;
    hostEnd = HostName.end(bytes, hostStart, bytes.length);
    at = hostEnd;
    return !duplicate && hostEnd > hostStart && endOfLine();
  }

  private boolean accept() {
    skipSpaces();
    if (!headers.isEmpty()) {
      return false;
    }
    if (consume(JSON_IF_EXPIRING)) {
      headers = ACCEPTS_JSON_IF_EXPIRING;
    } else if (consume(JSON)) {
      headers = ACCEPTS_JSON;
    } else if (!consume(ANYTHING)) {
      return false;
    }
    return endOfLine();
  }

  private boolean contentLengthOnce() {
    boolean duplicate = contentLength >= 0;
    skipSpaces();
    int start = at;
    int number = 0;
    while (bytes[at] >= '0' && bytes[at] <= '9' && at - start < MAX_LENGTH_DIGITS) {
      number = 10 * number + bytes[at++] - '0';
    }
    contentLength = number;
    return !duplicate && at > start && endOfLine();
  }

  private boolean loginOnce() {
    boolean duplicate = loginEnd > 0;
    skipSpaces();
    loginStart = at;
    skip(VALUE);
    loginEnd = at;
    while (loginEnd > loginStart && bytes[loginEnd - 1] == ' ') {
      loginEnd--;
    }
    return !duplicate && endOfLine();
  }

  private boolean sequenceOnce() {
    boolean duplicate = sequence != null;
    skipSpaces();
    int start = at;
    skip(VALUE);
    sequence = SequenceHeader.parse(bytes, start, at);
    return !duplicate && sequence != null && endOfLine();
  }

  /** A request that is complete needs no report of its progress. */
  private boolean connection() {
    skipSpaces();
    return (consume(KEEP_ALIVE) || consume(PROGRESS)) && endOfLine();
  }

  private boolean via() {
    viaSeen = true;
    return value(VIA_FOLLOWER);
  }

  private boolean forwardedOnce() {
    boolean duplicate = forwardedSeen;
    forwardedSeen = true;
    skipSpaces();
    int start = at;
    skip(VALUE);
    if (duplicate || at == start || at - start > ForwardedFor.MAX_LENGTH || bytes[at - 1] == ' ') {
      return false;
    }
    if (!hasText(start, at, lastForwardedFor)) {
      lastForwardedFor = new String(bytes, start, at - start, StandardCharsets.US_ASCII);
    }
    return endOfLine();
  }

  private boolean clusterOnce() {
    boolean duplicate = clusterSeen;
    clusterSeen = true;
    skipSpaces();
    int start = at;
    boolean same = !lastCluster.isEmpty();
    while (at - start < CLUSTER_DIGITS && HexFormat.isHexDigit(bytes[at])) {
      same = same && bytes[at] == lastCluster.charAt(at - start);
      at++;
    }
    if (duplicate || at - start < CLUSTER_DIGITS) {
      return false;
    }
    if (!same) {
      lastCluster = new String(bytes, start, CLUSTER_DIGITS, StandardCharsets.US_ASCII);
    }
    return endOfLine();
  }

  private boolean value(AsciiString expected) {
    skipSpaces();
    return consume(expected) && endOfLine();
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

  private void skip(int charClass) {
    while ((CHAR_CLASSES[bytes[at] & 0xff] & charClass) != 0) {
      at++;
    }
  }

  private boolean consume(AsciiString expected) {
    boolean matches = matchesAt(expected, at);
    at += matches ? expected.length() : 0;
    return matches;
  }

  private boolean startsWith(byte[] beginning) {
    return Arrays.equals(bytes, 0, beginning.length, beginning, 0, beginning.length);
  }

  /** Lower-case letters of {@code expected} match either case. */
  private boolean matchesAt(AsciiString expected, int start) {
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
