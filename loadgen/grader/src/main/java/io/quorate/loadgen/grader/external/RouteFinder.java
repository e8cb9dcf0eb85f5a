package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.Unpooled;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.HttpConnection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StopSignal;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds a running store's routes. A write must be readable, and should replicate and overwrite. */
public final class RouteFinder {
  /** How long a node may accept connections without responding, as Docker does while it starts. */
  static final Duration STARTUP = Duration.ofMinutes(1);

  private static final String VALUE = TextValues.label(0);

  /** A store that confirms this request confirms any. */
  private static final String NO_ROUTE = "DELETE /quorate/no/such/route/{key}";

  private static final int MAX_WORKING_WRITES = 3;
  private static final int WRITE_ATTEMPTS = 3;
  private static final int TIMED_WRITES = 8;
  private static final Duration SLACK = Duration.ofSeconds(2);

  /** A write may wait for this many delays, one after another. */
  private static final int DELAYS_PER_WRITE = 10;

  /**
   * Each route as a target file has it; null if none was found.
   *
   * @param inDoubt whether the write may be a route between nodes, which stores a value too
   */
  public record Routes(
      @Nullable String write,
      @Nullable String read,
      @Nullable String followerRead,
      boolean inDoubt) {}

  private final HttpClient http;
  private final StopSignal stop;
  private final Corrections own;
  private Duration timeout = SLACK;

  public RouteFinder(HttpClient http, StopSignal stop, Corrections own) {
    this.own = own;
    this.http = http;
    this.stop = stop;
  }

  public boolean responds(NodeUrl node) {
    return StoreNode.isUp(describe(node));
  }

  /** Waits for the nodes that are starting. */
  public void awaitStart(List<NodeUrl> nodes) {
    Deadline deadline = Deadline.after(STARTUP);
    for (NodeUrl node : nodes) {
      if (StoreClient.connects(new InetSocketAddress(node.socketHost(), node.port()))) {
        poll(() -> responds(node), deadline);
      }
    }
  }

  private boolean poll(BooleanSupplier condition, Deadline deadline) {
    while (!condition.getAsBoolean()) {
      if (deadline.hasPassed() || stop.await(StoreClient.POLL)) {
        return false;
      }
    }
    return true;
  }

  public Routes find(NodeUrl leader, List<NodeUrl> followers, Duration longestDelay) {
    timeout = SLACK.multipliedBy(2).plus(longestDelay.multipliedBy(DELAYS_PER_WRITE));
    JsonNode api = describe(leader).json();
    String accepted = null;
    List<Routes> working = new ArrayList<>();
    for (String write : own.routes("write", RouteCandidates.writes(api))) {
      String key = newKey();
      if (working.size() == MAX_WORKING_WRITES || !writes(leader, write, key, VALUE)) {
        continue;
      }
      if (accepted == null) {
        accepted = write;
      }
      String read =
          findRead(leader, own.routes("read", RouteCandidates.reads(api)), key).orElse(null);
      if (read != null) {
        String followerRead =
            followerRead(
                followers, own.routes("follower.read", List.of(read)).get(0), key, longestDelay);
        boolean inDoubt = followerRead == null && !RouteCandidates.isUsual(write);
        Routes routes = new Routes(write, read, followerRead, inDoubt);
        String newer = TextValues.label(1);
        if (followerRead != null
            && writes(leader, write, key, newer)
            && has(leader, read, key, newer)) {
          return routes;
        }
        working.add(routes);
      }
    }
    return working.stream()
        .min(Comparator.comparing(routes -> routes.followerRead() == null))
        .orElse(new Routes(accepted, null, null, false));
  }

  /**
   * The request after which the leader lacks a key, whatever the response says. Failing that, a
   * request that the store confirms or fails at, so that the verdict can say that deletes do not
   * work.
   */
  public Optional<String> findDelete(NodeUrl leader, String write, String read) {
    if (own.has("delete")) {
      return Optional.of(own.values("delete").get(0));
    }
    String key = newKey();
    String bystander = newKey();
    if (!writesAtLast(leader, write, key) || !writesAtLast(leader, write, bystander)) {
      return Optional.empty();
    }
    Optional<String> accepted = Optional.empty();
    Optional<String> broken = Optional.empty();
    Set<String> compared = new HashSet<>();
    for (String delete : RouteCandidates.deletes(describe(leader).json(), write, read)) {
      Response response = send(leader, delete, key, "");
      Response after = send(leader, read, key, "");
      if (!response.arrived() && !after.arrived() && !stop.isRequested()) {
        // The request has crashed the leader, or blocks it.
        return Optional.of(delete);
      }
      if (StoreNode.isUp(after) && !shows(after, read, key, VALUE)) {
        // A route that ignores a key in its query or body may be meant to clear the store.
        return RouteCandidates.hasKeyInPath(delete) || has(leader, read, bystander, VALUE)
            ? Optional.of(delete)
            : broken;
      }
      if (accepted.isEmpty()
          && delete.startsWith("DELETE ")
          && Acknowledgements.isSuccess(response, null)
          && !Arrays.equals(response.body(), after.body())) {
        accepted = Optional.of(delete);
      }
      // A comparison may take a whole timeout, so there is one for each kind of failure.
      if (broken.isEmpty()
          && isFailure(response)
          && compared.add(RouteCandidates.methodAndBody(delete) + response.kind())
          && !send(leader, RouteCandidates.withoutHandler(delete), newKey(), "")
              .kind()
              .equals(response.kind())) {
        broken = Optional.of(delete);
      }
    }
    return broken.isPresent()
        ? broken
        : accepted.filter(
            delete -> !Acknowledgements.isSuccess(send(leader, NO_ROUTE, key, ""), null));
  }

  /** Whether a handler may have failed. A status of 3xx, 4xx or 501 says that there is none. */
  private static boolean isFailure(Response response) {
    if (Acknowledgements.hasSuccessStatus(response)) {
      return !Acknowledgements.isSuccess(response, null);
    }
    return !response.arrived()
        || (response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
            && response.status() != HttpURLConnection.HTTP_NOT_IMPLEMENTED);
  }

  /** A write may miss its quorum by chance. */
  private boolean writesAtLast(NodeUrl leader, String write, String key) {
    return IntStream.range(0, WRITE_ATTEMPTS)
        .anyMatch(attempt -> writes(leader, write, key, VALUE));
  }

  /** The mean time until all followers have a write; empty if one does not get it. */
  public OptionalDouble deliveryMs(NodeUrl leader, List<NodeUrl> followers, Routes routes) {
    String write = routes.write();
    String read = routes.followerRead();
    long totalNanos = 0;
    for (int sent = 0; sent < TIMED_WRITES; sent++) {
      String key = newKey();
      long startNanos = System.nanoTime();
      if (write == null || read == null || !writes(leader, write, key, VALUE)) {
        return OptionalDouble.empty();
      }
      // Only a read that misses the write shows that it is still under way. The others are
      // overhead.
      long endNanos = System.nanoTime();
      Deadline deadline = Deadline.after(timeout);
      for (NodeUrl node : followers) {
        while (!has(node, read, key, VALUE)) {
          if (deadline.hasPassed() || stop.await(Duration.ofMillis(5))) {
            return OptionalDouble.empty();
          }
          endNanos = System.nanoTime();
        }
      }
      totalNanos += endNanos - startNanos;
    }
    return OptionalDouble.of(totalNanos / 1e6 / TIMED_WRITES);
  }

  private static String newKey() {
    return "quorate_" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
  }

  private @Nullable String followerRead(
      List<NodeUrl> followers, String likely, String key, Duration longestDelay) {
    List<NodeUrl> running = followers.stream().filter(this::responds).toList();
    if (running.isEmpty()) {
      return null;
    }
    BooleanSupplier arrived =
        () -> running.stream().anyMatch(node -> has(node, likely, key, VALUE));
    if (poll(arrived, Deadline.after(longestDelay.plus(SLACK)))) {
      return likely;
    }
    NodeUrl first = running.get(0);
    return findRead(first, RouteCandidates.reads(describe(first).json()), key).orElse(null);
  }

  private Optional<String> findRead(NodeUrl node, List<String> reads, String key) {
    return reads.stream().filter(read -> has(node, read, key, VALUE)).findFirst();
  }

  private boolean has(NodeUrl node, String read, String key, String value) {
    return shows(send(node, read, key, value), read, key, value);
  }

  private static boolean shows(Response response, String read, String key, String value) {
    JsonNode document = ValuePath.document(response);
    return Acknowledgements.hasSuccessStatus(response)
        && ValuePath.find(document, key, value)
            .filter(path -> path.read(document, key).contains(value))
            .filter(path -> path.hasKey() || read.contains("{key}"))
            .isPresent();
  }

  private boolean writes(NodeUrl node, String write, String key, String value) {
    return Acknowledgements.isSuccess(send(node, write, key, value), own.success());
  }

  private Response describe(NodeUrl node) {
    return send(node, RouteCandidates.DESCRIPTION, "", "");
  }

  private Response send(NodeUrl node, String route, String key, String value) {
    if (stop.isRequested()) {
      return Response.none(StopSignal.STOPPED);
    }
    byte[] request;
    try {
      request =
          new RequestTemplate(new Setting(Path.of(""), 0, "route", route), own.headers(), route)
              .encode(node, Map.of("key", key, "value", value));
    } catch (CommandException invalid) {
      return Response.none(invalid.line());
    }
    try (HttpConnection connection = http.connectionToAnyServer(node, null, timeout)) {
      return connection.submit(Unpooled.wrappedBuffer(request)).join();
    }
  }
}
