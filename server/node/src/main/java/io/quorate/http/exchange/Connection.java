package io.quorate.http.exchange;

import io.netty.channel.EventLoop;

/** The connection as seen by an {@link Exchange}. */
public interface Connection {

  /** Sets the response to a request. Only the first call has an effect. Thread-safe. */
  void complete(Exchange exchange, Response response);

  /** Sends 100 Continue once all earlier responses are written. */
  void sendContinue();

  /** Closes the connection without responding to pending requests. Call on its event loop. */
  void hangUp();

  /** Whether an earlier write of keys has no response yet. Call on the event loop. */
  boolean hasPendingWriteBefore(Exchange exchange);

  /** The bytes of earlier responses that the client has yet to read. Call on the event loop. */
  long unreadBytesBefore(Exchange exchange);

  EventLoop loop();

  ConnectionActivity traffic();

  Caller caller();

  /** The budget that all connections of the node share. */
  WaitBudget waits();

  /** The queues that all connections of the event loop share. */
  LoopTurns turns();
}
