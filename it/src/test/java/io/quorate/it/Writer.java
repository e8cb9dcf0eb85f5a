package io.quorate.it;

import io.quorate.loadgen.history.History;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Revision;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client that records the outcome of each write in a history, even if no response arrives. */
final class Writer {

  /** Longer than the server's write timeout, so a running node always responds in time. */
  private static final Duration LIMIT = Duration.ofSeconds(8);

  private final Writable node;
  private final History history;

  Writer(Writable node, History history) {
    this(node, LIMIT, history);
  }

  /**
   * @param limit the timeout of each request
   */
  Writer(Writable node, Duration limit, History history) {
    this.node = node.within(limit);
    this.history = history;
  }

  /**
   * @param value one that was never put to this key before
   */
  Written put(String key, String value, String query) {
    return record(key, value, () -> node.put(key, value, query));
  }

  Written delete(String key, String query) {
    return record(key, null, () -> node.delete(key, query));
  }

  private Written record(String key, @Nullable String value, Supplier<Written> write) {
    long invokedNanos = history.now();
    Written response;
    try {
      response = write.get();
    } catch (UncheckedIOException noResponse) {
      boolean sent = !(noResponse.getCause() instanceof ConnectException);
      response = sent ? Written.unanswered() : Written.unsent();
    }
    Outcome outcome = outcome(response);
    boolean assigned = response.version() > 0 && outcome != Outcome.NOT_APPLIED;
    Revision revision = assigned ? new Revision(response.epoch(), response.version()) : null;
    history.write(invokedNanos, node.url(), key, value, outcome, revision);
    return response;
  }

  private static Outcome outcome(Written response) {
    if (response.status() == 200) {
      return Outcome.OK;
    }
    return response.outcome().equals("not_applied") ? Outcome.NOT_APPLIED : Outcome.UNKNOWN;
  }
}
