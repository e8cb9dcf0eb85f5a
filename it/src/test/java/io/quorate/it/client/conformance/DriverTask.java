package io.quorate.it.client.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.FencedLock;
import io.quorate.client.LeaderElection;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The task of a {@code campaign} or a {@code with_lock}. Thread-safe. */
final class DriverTask implements AutoCloseable {
  private static final Duration WRITE_PAUSE = Duration.ofMillis(200);

  private final QuorateClient client;
  private final JsonNode command;
  private final String key;
  private final Duration ttl;
  private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
  private final CompletableFuture<JsonNode> outcome = new CompletableFuture<>();
  private volatile Runnable stop = () -> {};
  private volatile @Nullable LeaderElection election;
  private volatile @Nullable FencedLock latestLock;

  DriverTask(QuorateClient client, JsonNode command) {
    this.client = client;
    this.command = command;
    this.key = command.path("key").asText();
    this.ttl = Duration.ofMillis(command.path("ttl_ms").asLong());
  }

  DriverTask campaign() {
    LeaderElection joined = client.campaign(key, "", ttl, this::run);
    election = joined;
    stop = joined::close;
    return this;
  }

  DriverTask withLock() {
    FencedLock.Task<Boolean, RuntimeException> task =
        lock -> {
          run(lock);
          return lock.isHeld();
        };
    Thread thread = new Thread(() -> outcome.complete(outcomeOf(task)));
    thread.setDaemon(true);
    thread.start();
    stop = thread::interrupt;
    return this;
  }

  private JsonNode outcomeOf(FencedLock.Task<Boolean, RuntimeException> task) {
    try {
      return Messages.object().put("succeeded", true).put("held", client.withLock(key, ttl, task));
    } catch (QuorateException | InterruptedException failed) {
      return Messages.withError(Messages.object().put("succeeded", false), failed);
    }
  }

  JsonNode outcome() {
    return outcome.join();
  }

  private void run(FencedLock lock) {
    latestLock = lock;
    report("leading", true);
    if (command.path("closes_client").asBoolean() || command.path("awaits_close").asBoolean()) {
      client.close();
    }
    while (command.hasNonNull("writes")) {
      lock.write(Operation.put(command.path("writes").asText(), "v"));
      LockSupport.parkNanos(WRITE_PAUSE.toNanos());
    }
    if (command.path("unaware").asBoolean()) {
      finished.join();
    } else {
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
    }
    if (command.path("linger").asBoolean()) {
      report("stopping", true);
      finished.join();
    }
    report("leading", false);
  }

  private void report(String field, boolean value) {
    Messages.send(Messages.from(command.path("handle").asText()).put(field, value));
  }

  FencedLock lock() {
    return Objects.requireNonNull(latestLock);
  }

  JsonNode electionState() {
    LeaderElection joined = Objects.requireNonNull(election);
    return Messages.object().put("held", joined.isLeader()).put("ended", joined.done().isDone());
  }

  JsonNode finish() {
    finished.complete(true);
    return Messages.object();
  }

  @Override
  public void close() {
    stop.run();
  }
}
