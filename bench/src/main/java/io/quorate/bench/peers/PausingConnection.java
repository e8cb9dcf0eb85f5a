package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.Response;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Pauses before each request. A closed loop does not count that pause as latency. */
record PausingConnection(EventLoop loop, Connection connection, LongSupplier pauseNanos)
    implements Connection {

  @Override
  public void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse) {
    loop.schedule(
        () -> connection.send(request, keepsBody, onResponse),
        pauseNanos.getAsLong(),
        TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    connection.close();
  }
}
