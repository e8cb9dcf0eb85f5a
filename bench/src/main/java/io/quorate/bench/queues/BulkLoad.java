package io.quorate.bench.queues;

import io.quorate.bench.comparison.Readings;
import io.quorate.bench.fixtures.HttpRequests;
import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A job that uploads large values. It uses plain HTTP, so that both builds get the same load. */
final class BulkLoad implements AutoCloseable {
  /** Five times what a narrow link takes, but too little to use up the CPU time. */
  private static final int WRITES_PER_SECOND = 50;

  /** They queue 4.5 s of data before a narrow link: just under half of a client's timeout. */
  private static final int CONNECTIONS = 45;

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RESPONSE_TIMEOUT = WRITE_TIMEOUT.plusSeconds(5);
  private static final Duration POLL = Duration.ofMillis(50);

  private final Bench bench;
  private final RetryingClients writers;
  private final Queue<Double> millis = new ConcurrentLinkedQueue<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /** Starts the load. */
  BulkLoad(Bench bench, NodeUrl leader, Call call) {
    this.bench = bench;
    HttpClient client = bench.client();
    LongFunction<LoadRequest> requests = requests(call);
    writers =
        new RetryingClients(
            client.loop(),
            client::nanoTime,
            () ->
                new HttpRequests(
                    client.connection(leader, RESPONSE_TIMEOUT),
                    requests,
                    (number, response) -> recordOutcome(response)));
    writers.offer(WRITES_PER_SECOND, CONNECTIONS);
  }

  private static LongFunction<LoadRequest> requests(Call call) {
    byte[] value = new byte[call.bytes()];
    new SplittableRandom(0).nextBytes(value);
    String quorum = call.quorum() == WriteQuorum.DEFAULT ? "" : "&w=" + call.quorum().label();
    String query = "?timeout=" + WRITE_TIMEOUT.toSeconds() + "s" + quorum;
    String fields = " HTTP/1.1\r\ncontent-length: " + value.length + "\r\n";
    return number ->
        new LoadRequest("PUT /v1/kv/bulk/" + number % CONNECTIONS + query + fields, value);
  }

  /** Returns the kind of failure, or null for success. */
  private @Nullable String recordOutcome(Response response) {
    if (response.status() != Response.OK) {
      failures.add(response.kind());
      return response.kind();
    }
    millis.add((response.arrivedNanos() - response.sentNanos()) / 1e6);
    return null;
  }

  /** Begins no further write. */
  void stop() {
    writers.stop();
  }

  /** After {@link #stop}, waits for the open writes, and returns the outcomes of all. */
  Readings await() throws CommandException {
    bench.await(writers::isIdle, RESPONSE_TIMEOUT.multipliedBy(2), POLL, "the load does not end");
    return new Readings(List.copyOf(millis), List.copyOf(failures));
  }

  @Override
  public void close() {
    writers.close();
  }
}
