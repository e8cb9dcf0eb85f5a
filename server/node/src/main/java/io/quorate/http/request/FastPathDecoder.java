package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.FastPathRequest;
import io.quorate.http.exchange.FastPathRequest.Form;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Request;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Routes;
import io.quorate.memory.MemoryAccount;
import io.quorate.peer.format.ReplicationFormat;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for the most frequent requests: key reads and writes, batches and replication
 * appends. A request that does not qualify, is incomplete or is too large falls back to Netty's
 * decoder, which also produces any rejection.
 */
public final class FastPathDecoder {

  private static final byte[] EMPTY = {};

  private final Form[] forms;
  private final int maxHeadBytes;

  private FastPathDecoder(int maxHeadBytes, Form... forms) {
    this.maxHeadBytes = maxHeadBytes;
    this.forms = forms;
  }

  public static FastPathDecoder of(Routes routes, HttpOptions options) {
    return new FastPathDecoder(
        Math.min(options.heads().maxInitialLineBytes(), options.heads().maxHeaderBytes()),
        Form.of(routes, Route.READ_KEY, HttpMethod.GET, ""),
        Form.of(routes, Route.PUT_KEY, HttpMethod.PUT, ""),
        Form.of(routes, Route.REPLICATION, HttpMethod.POST, ReplicationFormat.APPEND),
        Form.of(routes, Route.READ_KEY, HttpMethod.HEAD, ""),
        Form.of(routes, Route.DELETE_KEY, HttpMethod.DELETE, ""),
        Form.of(routes, Route.BATCH, HttpMethod.POST, ""),
        Form.of(routes, Route.WRITE_LIST, HttpMethod.POST, ""));
  }

  /** Returns an instance with the fast path disabled. */
  public static FastPathDecoder none() {
    return new FastPathDecoder(0);
  }

  /**
   * Decodes the next request. Returns null and consumes nothing if the request must fall back.
   *
   * @param caller the remote end of the connection
   */
  public @Nullable FastPathRequest read(ByteBuf in, Caller caller) {
    FastPathHeadParser head = FastPathHeadParser.ofThisThread();
    Form form = head.read(in, forms, maxHeadBytes);
    if (form == null || (form.route().isForKeys() && !head.hasAllowedHost(caller))) {
      return null;
    }
    int bodyBytes = Math.max(0, head.contentLength());
    if (bodyBytes > in.readableBytes() - head.length() || !acceptsBody(form.match(), bodyBytes)) {
      return null;
    }
    in.skipBytes(head.length());
    byte[] body = EMPTY;
    if (bodyBytes > 0) {
      body = new byte[bodyBytes];
      in.readBytes(body);
    }
    return new FastPathRequest(new Request(form, head, caller), form.match(), body);
  }

  private static boolean acceptsBody(Routes.Match match, int bodyBytes) {
    MemoryAccount budget = match.budget();
    return budget == null
        ? bodyBytes == 0
        : bodyBytes <= match.maxBodyBytes() && budget.fits(bodyBytes);
  }
}
