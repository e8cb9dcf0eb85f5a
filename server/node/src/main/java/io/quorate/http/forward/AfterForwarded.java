package io.quorate.http.forward;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a write at a new leader from overtaking the requests that its connection sent while this
 * node was a follower.
 */
public record AfterForwarded(Action write, Forwarding forwarding) implements Action {
  @Override
  public void handle(Exchange exchange) {
    ForwardQueue queue = forwarding.queues().existing(exchange);
    if (WriteInDoubt.blocks(exchange)) {
      WriteInDoubt.refuse(exchange);
    } else if (queue == null) {
      write.handle(exchange);
    } else if (ForwardedRequest.admit(exchange, forwarding.bodies())) {
      queue.addLocal(exchange, forwarding.bodies(), write);
    }
  }

  @Override
  public boolean readsBody(HttpHeaders headers) {
    return write.readsBody(headers);
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    return write.earlyRejection(exchange);
  }
}
