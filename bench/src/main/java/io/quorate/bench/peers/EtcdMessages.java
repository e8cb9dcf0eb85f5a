package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;

/** Encodes the calls of an {@link EtcdGrpcConnection}. */
final class EtcdMessages {
  private EtcdMessages() {}

  static Http2Headers headers(int port, String method) {
    return new DefaultHttp2Headers()
        .method("POST")
        .scheme("http")
        .authority(LocalCluster.HOST + ":" + port)
        .path("/etcdserverpb.KV/" + method)
        .add("content-type", "application/grpc")
        .add("te", "trailers");
  }

  /**
   * A message of gRPC with a {@code PutRequest}. It shares the value's array.
   *
   * <pre>
   *   0 | length, 4 bytes | 0x0A | length, varint | key | 0x12 | length, varint | value
   * </pre>
   */
  static ByteBuf message(String key, byte[] value) {
    return message(putRequest(key, value));
  }

  /** Frames a request, uncompressed. */
  static ByteBuf message(ByteBuf request) {
    ByteBuf prefix = Unpooled.buffer().writeByte(0).writeInt(request.readableBytes());
    return Unpooled.wrappedBuffer(prefix, request);
  }

  static ByteBuf putRequest(String key, byte[] value) {
    return Unpooled.wrappedBuffer(keyField(key), field(2, Unpooled.wrappedBuffer(value)));
  }

  /** The first field of a {@code PutRequest}, and all of a {@code RangeRequest} for one key. */
  static ByteBuf keyField(String key) {
    return field(1, Unpooled.copiedBuffer(key, StandardCharsets.US_ASCII));
  }

  /** A length-delimited field of Protocol Buffers. */
  static ByteBuf field(int number, ByteBuf content) {
    ByteBuf head = Unpooled.buffer().writeByte((number << 3) | 2);
    writeVarint(head, content.readableBytes());
    return Unpooled.wrappedBuffer(head, content);
  }

  private static void writeVarint(ByteBuf out, int number) {
    int rest = number;
    for (; rest >= 0x80; rest >>>= 7) {
      out.writeByte(rest | 0x80);
    }
    out.writeByte(rest);
  }
}
