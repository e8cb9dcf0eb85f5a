package io.quorate.bench.peers;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ToolOutput;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of etcd's own protocol, gRPC: each connection calls {@code Put} when its last call
 * has ended with status 0. Only the event loop writes to the fields.
 */
final class EtcdGrpcClient {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(20);
  static final String STATUS = "grpc-status";
  static final String SUCCESS = "0";

  private final long lengthNanos;
  private final long maxPauseNanos;
  private final Histogram latencies = new Histogram(3);
  private final Http2Headers headers;
  private final List<ByteBuf> messages =
      Requests.keys().map(key -> message(key, "x".repeat(64))).toList();
  private final List<Worker> workers = new ArrayList<>();

  /** Completes with the first error, or empty on success. */
  private final CompletableFuture<Optional<String>> done = new CompletableFuture<>();

  private long startNanos;

  private int inFlight;

  private EtcdGrpcClient(int port, Duration maxPause, Duration length) {
    maxPauseNanos = maxPause.toNanos();
    lengthNanos = length.toNanos();
    headers = headers(port, "Put");
  }

  static Http2Headers headers(int port, String method) {
    return new DefaultHttp2Headers()
        .method("POST")
        .scheme("http")
        .authority(LocalCluster.HOST + ":" + port)
        .path("/etcdserverpb.KV/" + method)
        .add("content-type", "application/grpc")
        .add("te", "trailers");
  }

  /** A message that can be sent many times. */
  static ByteBuf message(String key, String value) {
    ByteBuf parts = message(key, value.getBytes(StandardCharsets.US_ASCII));
    return Unpooled.unreleasableBuffer(Unpooled.buffer().writeBytes(parts));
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

  /**
   * Loads a member for {@code length}, with a random pause before each call, and returns the
   * latencies in nanoseconds.
   *
   * @throws CommandException when a call failed or did not end, or the user requested a stop
   */
  static Histogram time(Bench bench, int port, int connections, Duration maxPause, Duration length)
      throws CommandException {
    EventLoopGroup group = SingleEventLoop.start("etcd-calls");
    try {
      EtcdGrpcClient calls = new EtcdGrpcClient(port, maxPause, length);
      Bootstrap bootstrap = SingleEventLoop.client(group, calls.new WorkerInitializer());
      for (int each = 0; each < connections; each++) {
        ChannelFuture connected = bootstrap.connect(LocalCluster.HOST, port).awaitUninterruptibly();
        if (!connected.isSuccess()) {
          throw CommandException.failed("etcd: " + connected.cause().getMessage());
        }
      }
      group.execute(calls::start);
      String late = "etcd left calls without a response for " + RESPONSE_TIMEOUT.toSeconds() + " s";
      bench.await(calls.done::isDone, length.plus(RESPONSE_TIMEOUT), POLL, late);
      calls.requireSuccess();
      return calls.latencies;
    } finally {
      group
          .shutdownGracefully(0, RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .awaitUninterruptibly();
    }
  }

  private void requireSuccess() throws CommandException {
    Optional<String> problem = done.join();
    if (problem.isPresent()) {
      throw CommandException.failed("etcd " + problem.get());
    }
  }

  private void start() {
    startNanos = System.nanoTime();
    inFlight = workers.size();
    workers.forEach(Worker::next);
  }

  private void onSuccess(Worker worker) {

    long nowNanos = System.nanoTime();
    latencies.recordValue(nowNanos - worker.sentNanos);
    if (nowNanos - startNanos < lengthNanos) {
      worker.next();
      return;
    }
    inFlight--;
    if (inFlight == 0) {

      done.complete(Optional.empty());
    }
  }

  /** Only the first error is kept, and none after completion. */
  private void fail(String problem) {
    done.complete(Optional.of(problem));
  }

  /** Sets up a connection. */
  private final class WorkerInitializer extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {
      Worker worker = new Worker(channel, workers.size());
      workers.add(worker);
      channel.pipeline().addLast(worker.http2);
      channel.closeFuture().addListener(closed -> fail("closed a connection"));
    }
  }

  /** One connection, with at most one call in flight. */
  private final class Worker extends Http2EventAdapter {
    private final Channel channel;
    private final SplittableRandom random;
    private final Http2ConnectionHandler http2 =
        new Http2ConnectionHandlerBuilder()
            .server(false)
            .validateHeaders(false)
            .frameListener(this)
            .build();
    private long sentNanos;

    private Worker(Channel channel, int seed) {
      this.channel = channel;
      random = new SplittableRandom(seed);
    }

    private void next() {
      if (maxPauseNanos == 0) {
        send();
      } else {
        channel
            .eventLoop()
            .schedule(this::send, random.nextLong(maxPauseNanos), TimeUnit.NANOSECONDS);
      }
    }

    private void send() {
      sentNanos = System.nanoTime();
      ChannelHandlerContext context = channel.pipeline().context(http2);
      Http2ConnectionEncoder encoder = http2.encoder();
      int call = http2.connection().local().incrementAndGetNextStreamId();
      ByteBuf message = messages.get(random.nextInt(messages.size())).duplicate();
      encoder.writeHeaders(context, call, headers, 0, false, channel.newPromise());
      encoder.writeData(context, call, message, 0, true, channel.newPromise());
      channel.flush();
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context, int call, Http2Headers fields, int padding, boolean end) {
      if (end) {
        if (SUCCESS.contentEquals(String.valueOf(fields.get(STATUS)))) {
          onSuccess(this);
        } else {
          fail("responded with " + ToolOutput.excerpt(fields.toString()));
        }
      }
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int call,
        Http2Headers fields,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean end) {
      onHeadersRead(context, call, fields, padding, end);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int call, long code) {
      fail("reset a call with code " + code);
    }
  }
}
