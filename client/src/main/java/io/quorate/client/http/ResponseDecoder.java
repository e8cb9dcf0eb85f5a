package io.quorate.client.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Netty's decoder with a fast path, which emits a {@link Response} without building its headers.
 *
 * <p>The fast path takes only a 200 that has arrived whole, keeps the connection open, and is
 * spelled as a node spells it. It refuses nothing: Netty decodes everything else.
 *
 * <p>With 512 asynchronous gets in flight, Netty's decoder alone costs the client 73 % more CPU
 * time (44 to 107). With one get at a time, no difference showed. The load generator's decoder
 * cannot serve here, because it drops most headers. Measured on one node, two cores and Java 17.
 */
final class ResponseDecoder extends HttpResponseDecoder {

  private static final int MAX_HEAD_BYTES = 64 << 10;
  private static final int MAX_FAST_HEAD_BYTES = 384;
  private static final int MAX_LENGTH_DIGITS = 7;
  private static final String STATUS_LINE = "HTTP/1.1 200 OK\r\n";
  private static final String CONTENT_LENGTH = "content-length: ";

  private boolean betweenResponses = true;

  ResponseDecoder(int maxChunkBytes) {
    super(MAX_HEAD_BYTES, MAX_HEAD_BYTES, maxChunkBytes);
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
    Response whole = betweenResponses ? readWhole(in) : null;
    if (whole != null) {
      out.add(whole);
      return;
    }
    super.decode(ctx, in, out);
    betweenResponses =
        !out.isEmpty()
            && out.get(out.size() - 1) instanceof LastHttpContent last
            && last.decoderResult().isSuccess();
  }

  /** Consumes nothing if it returns null. */
  private static @Nullable Response readWhole(ByteBuf in) {
    int limit = Math.min(in.readableBytes(), MAX_FAST_HEAD_BYTES);
    String text = in.toString(in.readerIndex(), limit, StandardCharsets.ISO_8859_1);
    if (!text.startsWith(STATUS_LINE)) {
      return null;
    }
    int length = -1;
    int line = STATUS_LINE.length();
    while (!text.startsWith("\r\n", line)) {
      int end = text.indexOf('\n', line) - 1;
      if (end < line || text.charAt(end) != '\r') {
        return null;
      }
      if (text.startsWith(CONTENT_LENGTH, line)) {
        length = length < 0 ? parseLength(text, line + CONTENT_LENGTH.length(), end) : -1;
        if (length < 0) {
          return null;
        }
      } else if (!leavesFramingAlone(text, line)) {
        return null;
      }
      line = end + 2;
    }
    if (length < 0 || in.readableBytes() < line + 2 + length) {
      return null;
    }
    byte[] body = new byte[length];
    in.skipBytes(line + 2).readBytes(body);
    return new Response(200, new LazyHeaders(text, line), body);
  }

  /** Whether this complete line is a field that changes neither body nor connection. */
  private static boolean leavesFramingAlone(String text, int line) {
    int end = line;
    for (char c = text.charAt(end); c == '-' || (c >= 'a' && c <= 'z'); c = text.charAt(end)) {
      end++;
    }
    return end > line
        && text.startsWith(": ", end)
        && !text.startsWith("transfer-encoding:", line)
        && (!text.startsWith("connection:", line) || text.startsWith(": keep-alive\r\n", end));
  }

  /** Negative unless the range has only a few digits. */
  private static int parseLength(String text, int start, int end) {
    int length = end > start && end - start <= MAX_LENGTH_DIGITS ? 0 : -1;
    for (int i = start; i < end && length >= 0; i++) {
      char digit = text.charAt(i);
      length = digit >= '0' && digit <= '9' ? 10 * length + (digit - '0') : -1;
    }
    return length;
  }

  /** Looks up fields in the text of a head, because most calls read none or one. */
  private static final class LazyHeaders extends AbstractMap<String, String> {
    private final String text;

    /** Where the empty line begins. */
    private final int end;

    LazyHeaders(String text, int end) {
      this.text = text;
      this.end = end;
    }

    @Override
    public @Nullable String get(Object key) {
      String name = key.toString();
      for (int line = STATUS_LINE.length(); line < end; line = nextLine(line)) {
        if (text.startsWith(name, line) && text.startsWith(":", line + name.length())) {
          return valueOf(line);
        }
      }
      return null;
    }

    @Override
    public boolean containsKey(Object name) {
      return get(name) != null;
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
      Map<String, String> copy = new HashMap<>();
      for (int line = STATUS_LINE.length(); line < end; line = nextLine(line)) {
        copy.putIfAbsent(text.substring(line, text.indexOf(':', line)), valueOf(line));
      }
      return copy.entrySet();
    }

    private String valueOf(int line) {
      return text.substring(text.indexOf(':', line) + 1, nextLine(line)).trim();
    }

    private int nextLine(int line) {
      return text.indexOf('\n', line) + 1;
    }
  }
}
