package io.quorate.http.exchange;

import io.netty.channel.EventLoop;

/** What an {@link Exchange} needs of the connection that it came on. */
public interface Connection {

  /** Answers a request, once; later calls are ignored. Any thread. */
  void complete(Exchange exchange, Response answer);

  /** Tells the client to send the body, once all earlier requests are answered. */
  void askForBody();

  /** Closes it; the open requests get no answer. On its loop. */
  void hangUp();

  EventLoop loop();

  Traffic traffic();

  Caller caller();
}
