package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Login;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.PlainRequest;
import io.quorate.http.exchange.PlainRequest.Form;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.exchange.Routes;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for frequent plain requests: reads and writes of keys, and what a leader sends all
 * the time. A request that is not plain, has not come completely or is too large is left to the
 * decoder, and so is its refusal.
 */
public final class PlainRequests {

  private static final byte[] NOTHING = {};

  private final Form[] forms;
  private final int mostHeadBytes;

  private PlainRequests(int mostHeadBytes, Form... forms) {
    this.mostHeadBytes = mostHeadBytes;
    this.forms = forms;
  }

  public static PlainRequests of(Routes routes, HttpOptions options) {
    return new PlainRequests(
        Math.min(options.maxInitialLineBytes(), options.maxHeaderBytes()),
        Form.of(routes, HttpMethod.GET, Paths.KEYS),
        Form.of(routes, HttpMethod.PUT, Paths.KEYS),
        Form.of(routes, HttpMethod.POST, Paths.APPEND),
        Form.of(routes, HttpMethod.HEAD, Paths.KEYS),
        Form.of(routes, HttpMethod.DELETE, Paths.KEYS));
  }

  /** Leaves every request to the decoder. */
  public static PlainRequests none() {
    return new PlainRequests(0);
  }

  /**
   * Reads the next request; null, with nothing read, if it is left to the decoder.
   *
   * @param caller who sends it
   */
  public @Nullable PlainRequest read(ByteBuf in, Caller caller) {
    PlainHead head = PlainHead.ofThisThread();
    Form form = head.read(in, forms, mostHeadBytes);
    if (form == null) {
      return null;
    }
    int bodyBytes = Math.max(0, head.contentLength());
    if (bodyBytes > in.readableBytes() - head.length() || !takes(form.match(), bodyBytes)) {
      return null;
    }
    in.skipBytes(head.length());
    byte[] body = NOTHING;
    if (bodyBytes > 0) {
      body = new byte[bodyBytes];
      in.readBytes(body);
    }
    Login login = head.login(caller);
    return new PlainRequest(
        form,
        form.keyed() ? head.key() : null,
        head.query(),
        body,
        login,
        head.hasLogin() ? caller.shown() : NOTHING,
        head.cluster());
  }

  private static boolean takes(Routes.Match match, int bodyBytes) {
    ReceivedBytes budget = match.budget();
    return budget == null
        ? bodyBytes == 0
        : bodyBytes <= match.maxBodyBytes() && budget.fits(bodyBytes);
  }
}
