package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Headers;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * etcd's gRPC at this port of loopback; reads are linearizable. A request is one byte that selects
 * the method, followed by the message.
 */
public record EtcdWire(int port) implements Wire {
  private static final List<String> METHODS = List.of("Range", "Put", "Txn");

  /** The field {@code success} of a {@code TxnRequest}. */
  private static final int OPERATION_FIELD = 2;

  /** The field {@code request_put} of a {@code RequestOp}. */
  private static final int PUT_FIELD = 2;

  @Override
  public byte[] read(String key) {
    return request("Range", EtcdMessages.keyField(key));
  }

  @Override
  public byte[] write(String key, String value) {
    return request("Put", EtcdMessages.putRequest(key, value.getBytes(StandardCharsets.US_ASCII)));
  }

  @Override
  public byte[] batch(Map<String, String> values) {
    ByteBuf operations = Unpooled.buffer();
    values.forEach(
        (key, value) -> {
          ByteBuf put = EtcdMessages.putRequest(key, value.getBytes(StandardCharsets.US_ASCII));
          operations.writeBytes(
              EtcdMessages.field(OPERATION_FIELD, EtcdMessages.field(PUT_FIELD, put)));
        });
    return request("Txn", operations);
  }

  private static byte[] request(String method, ByteBuf body) {
    ByteBuf request = Unpooled.buffer().writeByte(METHODS.indexOf(method));
    return ByteBufUtil.getBytes(request.writeBytes(EtcdMessages.message(body)));
  }

  @Override
  public Connection connect(HttpClient client) {
    EtcdGrpcConnection calls = new EtcdGrpcConnection(client.loop(), port);
    List<Http2Headers> headers =
        METHODS.stream().map(method -> EtcdMessages.headers(port, method)).toList();
    return new Connection() {
      @Override
      public void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse) {
        long sentNanos = System.nanoTime();
        calls.call(
            headers.get(request.readByte()),
            request,
            failure ->
                onResponse.accept(
                    failure == null ? Response.ok(sentNanos) : Response.none(failure)));
      }

      @Override
      public void close() {
        calls.close();
      }
    };
  }
}
