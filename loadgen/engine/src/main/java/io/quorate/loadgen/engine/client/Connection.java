package io.quorate.loadgen.engine.client;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/** A connection of a load to a server, one request at a time. */
public interface Connection extends AutoCloseable {
  /**
   * Sends a request and releases one reference to it. Calls {@code onResponse} exactly once, on the
   * event loop, with the complete response or the reason why there is none. Call it only on the
   * event loop, and only when no request is in flight.
   *
   * @param keepsBody whether to keep the body of the response
   */
  void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse);

  /** Closes the connection and fails any request in flight. */
  @Override
  void close();
}
