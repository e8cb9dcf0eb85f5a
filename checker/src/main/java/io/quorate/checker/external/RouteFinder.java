package io.quorate.checker.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.Unpooled;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.HttpConnection;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.StopSignal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Finds a running store's routes: a write counts if a read then returns its value. */
public final class RouteFinder {
  private static final String VALUE = TextValues.label(0);
  private static final Duration SLACK = Duration.ofSeconds(2);

  /** A write may wait for this many delays, one after another. */
  private static final int DELAYS_PER_WRITE = 10;

  /** Each route as a target file has it; null if none was found. */
  public record Routes(
      boolean running,
      @Nullable String write,
      @Nullable String read,
      @Nullable String followerRead) {}

  private final HttpClient http;
  private final StopSignal stop;
  private Duration timeout = SLACK;

  public RouteFinder(HttpClient http, StopSignal stop) {
    this.http = http;
    this.stop = stop;
  }

  public Routes find(NodeUrl leader, List<NodeUrl> followers, Duration longestDelay) {
    timeout = SLACK.multipliedBy(2).plus(longestDelay.multipliedBy(DELAYS_PER_WRITE));
    Response description = send(leader, RouteCandidates.DESCRIPTION, "");
    if (!description.arrived()) {
      return new Routes(false, null, null, null);
    }
    JsonNode api = description.json();
    String accepted = null;
    for (String write : RouteCandidates.writes(api)) {
      String key = "quorate_" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
      if (Acknowledgements.isSuccess(send(leader, write, key), null)) {
        Optional<String> read = findRead(leader, RouteCandidates.reads(api), key);
        if (read.isPresent()) {
          return new Routes(
              true, write, read.get(), followerRead(followers, read.get(), key, longestDelay));
        }
        accepted = accepted == null ? write : accepted;
      }
    }
    return new Routes(true, accepted, null, null);
  }

  private @Nullable String followerRead(
      List<NodeUrl> followers, String leaders, String key, Duration longestDelay) {
    for (NodeUrl follower : followers) {
      Response description = send(follower, RouteCandidates.DESCRIPTION, "");
      if (description.arrived()) {
        if (findRead(follower, List.of(leaders), key).isPresent()) {
          return leaders;
        }
        stop.await(longestDelay.plus(SLACK));
        return findRead(follower, List.of(leaders), key)
            .or(() -> findRead(follower, RouteCandidates.reads(description.json()), key))
            .orElse(null);
      }
    }
    return null;
  }

  private Optional<String> findRead(NodeUrl node, List<String> reads, String key) {
    return reads.stream()
        .filter(
            read -> {
              Response response = send(node, read, key);
              return Acknowledgements.hasSuccessStatus(response)
                  && ValuePath.find(ValuePath.document(response), key, VALUE)
                      .filter(path -> path.hasKey() || read.contains("{key}"))
                      .isPresent();
            })
        .findFirst();
  }

  private Response send(NodeUrl node, String route, String key) {
    if (stop.isRequested()) {
      return Response.none(StopSignal.STOPPED);
    }
    byte[] request;
    try {
      request =
          new RequestTemplate(new Setting(Path.of(""), 0, "route", route), Map.of(), route)
              .encode(node, Map.of("key", key, "value", VALUE));
    } catch (CommandException invalid) {
      return Response.none(invalid.line());
    }
    try (HttpConnection connection = http.connectionToAnyServer(node, null, timeout)) {
      CompletableFuture<Response> response = new CompletableFuture<>();
      http.loop()
          .execute(
              () -> connection.send(Unpooled.wrappedBuffer(request), true, response::complete));
      return response.join();
    }
  }
}
