package io.quorate.it.support.workload;

import io.quorate.client.Revision;
import io.quorate.client.http.NotSentException;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.client.WriteTarget;
import io.quorate.loadgen.history.Operation.Outcome;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client that records the outcome of each write in a history, even if no response arrives. */
public final class RecordingWriter {

  /** Longer than the server's write timeout, so a running node always responds in time. */
  private static final Duration LIMIT = Duration.ofSeconds(8);

  private final WriteTarget node;
  private final History history;

  public RecordingWriter(WriteTarget node, History history) {
    this(node, LIMIT, history);
  }

  /**
   * @param limit the timeout of each request
   */
  public RecordingWriter(WriteTarget node, Duration limit, History history) {
    this.node = node.withTimeout(limit);
    this.history = history;
  }

  /**
   * Puts a value, and records the operation.
   *
   * @param value one that was never put to this key before
   */
  public WriteResult put(String key, String value, String query) {
    return record(key, value, () -> node.put(key, value, query));
  }

  WriteResult delete(String key, String query) {
    return record(key, null, () -> node.delete(key, query));
  }

  private WriteResult record(String key, @Nullable String value, Supplier<WriteResult> write) {
    long invokedNanos = history.now();
    WriteResult response;
    try {
      response = write.get();
    } catch (UncheckedIOException noResponse) {
      boolean sent = !(noResponse.getCause() instanceof NotSentException);
      response = sent ? WriteResult.NO_RESPONSE : WriteResult.UNSENT;
    }
    Outcome outcome = outcome(response);
    boolean assigned = response.version() > 0 && outcome != Outcome.NOT_APPLIED;
    Revision revision = assigned ? new Revision(response.epoch(), response.version()) : null;
    history.write(invokedNanos, node.url(), key, value, outcome, revision);
    return response;
  }

  private static Outcome outcome(WriteResult response) {
    if (response.status() == 200) {
      return Outcome.OK;
    }
    return response.outcome().equals("not_applied") ? Outcome.NOT_APPLIED : Outcome.UNKNOWN;
  }
}
