package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Revision;
import io.quorate.replication.api.BodyParts;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a client, before it is framed for its connection.
 *
 * @param contentType empty if the answer has no fields about a body
 * @param etag the key's version; null if the answer is not about one
 * @param fields the other header fields, each with its line end; those that depend on the
 *     connection are added when the answer is written
 * @param body owned by the answer until it is written or released
 * @param parts sent in chunks in place of {@code body}, and owned likewise; null if {@code body} is
 *     complete
 * @param closes whether the connection is closed after it
 * @param outcome what it counts as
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

  public static final AsciiString JSON = AsciiString.cached("application/json");
  static final AsciiString PROBLEM_JSON = AsciiString.cached("application/problem+json");
  public static final AsciiString EVENTS = AsciiString.cached("text/event-stream; charset=utf-8");
  public static final AsciiString OCTETS = AsciiString.cached("application/octet-stream");

  /** An answer whose complete body is known, and after which the connection stays open. */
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

  /** 200 with a body that is made while it is sent. */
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

  /** The same answer with this version of a key as its ETag. */
  public Response of(Revision version) {
    return new Response(status, contentType, version, fields, body, parts, closes, outcome);
  }

  /** 304, which has neither a body nor fields about one. */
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

  /** One header field as it stands in {@link #fields}. The value must have no line ends. */
  public static AsciiString field(AsciiString name, CharSequence value) {
    return new AsciiString(name + ": " + value + "\r\n");
  }

  /** Adds fields, each made by {@link #field}. */
  public Response with(AsciiString more) {
    AsciiString all = fields.isEmpty() ? more : fields.concat(more);
    return new Response(status, contentType, etag, all, body, parts, closes, outcome);
  }

  /** The same, and the connection is closed after it. */
  public Response closing() {
    return new Response(status, contentType, etag, fields, body, parts, true, outcome);
  }

  /** The same, counted as this. */
  Response counted(RequestOutcome as) {
    return new Response(status, contentType, etag, fields, body, parts, closes, as);
  }

  public void release() {
    body.release();
    BodyParts unsent = parts;
    if (unsent != null) {
      unsent.close();
    }
  }
}
