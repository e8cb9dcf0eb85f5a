package io.quorate.loadgen.grader.external;

import io.netty.buffer.Unpooled;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.Durations;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Sends single requests to another store. Every wait ends when the user stops the sweep. */
final class StoreClient {
  static final Duration POLL = Duration.ofMillis(100);
  private static final int CONNECT_MILLIS = 2_000;

  private final HttpClient http;
  private final TargetFile file;
  private final Duration timeout;
  private final StopSignal stop;
  private final Map<NodeUrl, InetAddress> addresses = new ConcurrentHashMap<>();

  /** Not derived from the seed: a repeated sweep must not find its keys in the store. */
  private final String run =
      "q" + Integer.toHexString(ThreadLocalRandom.current().nextInt(1 << 20, 1 << 24));

  private int keys;

  StoreClient(HttpClient http, TargetFile file, Duration timeout, StopSignal stop) {
    this.http = http;
    this.file = file;
    this.timeout = timeout;
    this.stop = stop;
  }

  /**
   * A key that the store has never seen. A restarted leader may number its versions from 1 again,
   * and followers would then rightly ignore its writes to old keys.
   */
  String newKey() {
    return run + "_" + ++keys;
  }

  /**
   * Whether the node accepts connections. Remembers at which of its addresses, since {@code
   * localhost} has two and most servers listen on one.
   */
  boolean isListening(NodeUrl node) {
    try {
      Optional<InetAddress> open =
          Arrays.stream(InetAddress.getAllByName(node.socketHost()))
              .filter(address -> connects(new InetSocketAddress(address, node.port())))
              .findFirst();
      open.ifPresent(address -> addresses.put(node, address));
      return open.isPresent();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }

  static boolean connects(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  HttpConnection connect(NodeUrl node) {
    return http.connectionToAnyServer(node, addresses.get(node), timeout);
  }

  CompletableFuture<Response> send(
      NodeUrl node, RequestTemplate request, Map<String, String> values) {
    return connect(node).submit(Unpooled.wrappedBuffer(request.encode(node, values)));
  }

  CompletableFuture<Response> write(String key, String value) {
    return send(file.leader, file.write, Map.of("key", key, "value", value));
  }

  boolean isConfirmed(Response write) {
    return Acknowledgements.isSuccess(write, file.success);
  }

  Response await(CompletableFuture<Response> response) {
    while (!stop.isRequested()) {
      Response arrived =
          response.copy().completeOnTimeout(null, POLL.toMillis(), TimeUnit.MILLISECONDS).join();
      if (arrived != null) {
        return arrived;
      }
    }
    return Response.none(StopSignal.STOPPED);
  }

  /** As {@link #await(CompletableFuture)}, but for less than the requests' timeout. */
  Response await(CompletableFuture<Response> response, Duration limit) {
    return await(within(response, limit));
  }

  /** The response, or none if it has not arrived when the limit, counted from now, expires. */
  static CompletableFuture<Response> within(CompletableFuture<Response> response, Duration limit) {
    return response.completeOnTimeout(
        Response.none("no response within " + Durations.format(limit)),
        limit.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  boolean isStopped() {
    return stop.isRequested();
  }

  void pause(Duration time) throws TargetException {
    if (stop.await(time)) {
      throw new TargetException(StopSignal.STOPPED);
    }
  }
}
