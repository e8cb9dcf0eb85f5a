package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Revision;
import io.quorate.replication.api.BodyParts;
import org.jspecify.annotations.Nullable;

/**
 * A response, before it is encoded for its connection.
 *
 * @param contentType empty if the response has no content headers
 * @param etag the key's revision; null if there is none
 * @param fields the other header lines, each with its CRLF. Connection-specific headers are added
 *     on write
 * @param body owned by the response until it is written or released
 * @param parts a streamed body that replaces {@code body} and is owned likewise; null if {@code
 *     body} is complete
 * @param closes whether the connection is closed after this response
 * @param outcome the outcome for metrics
 */
public record Response(
    HttpResponseStatus status,
    AsciiString contentType,
    @Nullable Revision etag,
    AsciiString fields,
    ByteBuf body,
    @Nullable BodyParts parts,
    boolean closes,
    RequestOutcome outcome) {

  /**
   * The header by which a follower tells the response to a forwarded request from a proxy's own.
   */
  public static final String NODE_MARK = "quorate-node";

  public static final AsciiString JSON = AsciiString.cached("application/json");
  static final AsciiString PROBLEM_JSON = AsciiString.cached("application/problem+json");
  public static final AsciiString EVENTS = AsciiString.cached("text/event-stream; charset=utf-8");
  public static final AsciiString OCTETS = AsciiString.cached("application/octet-stream");

  /** Creates a response with a complete body that keeps the connection open. */
  public Response(
      HttpResponseStatus status,
      AsciiString contentType,
      @Nullable Revision etag,
      AsciiString fields,
      ByteBuf body) {
    this(status, contentType, etag, fields, body, null, false, RequestOutcome.of(status));
  }

  public static Response of(HttpResponseStatus status, AsciiString contentType, ByteBuf body) {
    return new Response(status, contentType, null, AsciiString.EMPTY_STRING, body);
  }

  /** Creates a 200 with a streamed body. */
  public static Response ofParts(AsciiString contentType, BodyParts parts) {
    return new Response(
        HttpResponseStatus.OK,
        contentType,
        null,
        AsciiString.EMPTY_STRING,
        Unpooled.EMPTY_BUFFER,
        parts,
        false,
        RequestOutcome.OK);
  }

  /** Returns a copy with this revision as its ETag. */
  public Response of(Revision revision) {
    return new Response(status, contentType, revision, fields, body, parts, closes, outcome);
  }

  /** Creates a 304, which has neither a body nor content headers. */
  public static Response notModified(Revision etag) {
    return new Response(
        HttpResponseStatus.NOT_MODIFIED,
        AsciiString.EMPTY_STRING,
        etag,
        AsciiString.EMPTY_STRING,
        Unpooled.EMPTY_BUFFER);
  }

  public static Response json(byte[] body) {
    return of(HttpResponseStatus.OK, JSON, Unpooled.wrappedBuffer(body));
  }

  /** Formats one header line for {@link #fields}. The value must not contain line breaks. */
  public static AsciiString field(AsciiString name, CharSequence value) {
    return new AsciiString(name + ": " + value + "\r\n");
  }

  /** Returns a copy with more header lines, each formatted by {@link #field}. */
  public Response with(AsciiString more) {
    AsciiString all = fields.isEmpty() ? more : fields.concat(more);
    return new Response(status, contentType, etag, all, body, parts, closes, outcome);
  }

  /** Returns a copy that closes the connection. */
  public Response closing() {
    return new Response(status, contentType, etag, fields, body, parts, true, outcome);
  }

  /** Returns a copy with another outcome for metrics. */
  Response countedAs(RequestOutcome as) {
    return new Response(status, contentType, etag, fields, body, parts, closes, as);
  }

  /** The memory that the response holds until it is written. */
  public long retainedBytes() {
    return body.readableBytes() + (parts == null ? 0 : parts.retainedBytes());
  }

  public void release() {
    body.release();
    BodyParts unsent = parts;
    if (unsent != null) {
      unsent.close();
    }
  }
}
