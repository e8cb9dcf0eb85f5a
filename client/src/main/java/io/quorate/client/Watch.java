package io.quorate.client;

import io.quorate.client.http.Request;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delivers confirmed writes in order, each once, and resumes on another node when its connection
 * ends.
 *
 * <p>The listener runs on the watch's own thread, and gets all matching events of a batch in one
 * call.
 */
public final class Watch implements AutoCloseable {
  private static final String HEARTBEAT = "1s";

  /** A node that misses this many seconds of heartbeats counts as failed. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(4);

  private static final long RETRY_MILLIS = 100;

  /** An open connection. */
  private record Source(
      Caller.Attempt attempt, StreamedResponse response, EventReader reader, Revision start) {}

  private final Caller caller;
  private final Request request;
  private final Duration timeout;
  private final Consumer<List<Event>> listener;

  /**
   * Reloads the data when the history is gone or the leader has changed, and returns where to
   * resume; null if there is no data.
   */
  private final @Nullable Supplier<Revision> reload;

  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile @Nullable Source source;

  /** Null until a watch of new writes has been opened. */
  private volatile @Nullable Revision position;

  /** The newest epoch seen. Only the watch's thread uses this field and the next, once it runs. */
  private long epoch;

  /**
   * Whether the data may include writes that were lost with their leader, such as those with w=0.
   */
  private boolean mustReload;

  Watch(
      Caller caller,
      Request request,
      Duration timeout,
      Consumer<List<Event>> listener,
      @Nullable Supplier<Revision> reload) {
    this.caller = caller;
    this.request = request.withParameter("heartbeat", HEARTBEAT);
    this.timeout = timeout;
    this.listener = listener;
    this.reload = reload;
  }

  /** Opens the first connection on the calling thread, so that no later write is missed. */
  Watch start(@Nullable Revision after) {
    position = after;
    connect();
    epoch = Math.max(position().epoch(), Objects.requireNonNull(source).attempt().epoch());
    Threads.daemon("watch", this::run).start();
    return this;
  }

  /**
   * The listener has seen every matching write through this revision. A new watch can start after
   * it.
   */
  public Revision position() {
    return Objects.requireNonNull(position);
  }

  /** Whether a node is delivering events now. */
  public boolean isConnected() {
    return source != null && !done.isDone();
  }

  /**
   * Completes when the watch is closed. Fails with a {@link HistoryGoneException}, a {@link
   * RejectedException}, or what the listener has thrown.
   */
  public CompletableFuture<Void> done() {
    return done.copy();
  }

  private void connect() {
    Source opened;
    try {
      opened = caller.call(timeout, this::open);
    } catch (HistoryGoneException gone) {
      opened = recover(gone);
    }
    position = opened.start();
    source = opened;
  }

  private Source recover(HistoryGoneException gone) {
    try {
      // A restarted leader has less history than its followers.
      Source other = caller.tryFollower(MAX_SILENCE, this::open);
      if (other != null) {
        return other;
      }
    } catch (HistoryGoneException alsoGone) {
      gone.addSuppressed(alsoGone);
    }
    if (reload == null) {
      throw gone;
    }
    position = reload.get();
    try {
      return caller.call(timeout, this::open);
    } catch (HistoryGoneException again) {
      throw new UnavailableException(
          "writes arrive faster than the keys can be loaded; raise BACKLOG_BYTES");
    }
  }

  private @Nullable Source open(Caller.Attempt attempt) throws IOException {
    Revision after = position;
    StreamedResponse response =
        attempt.open(
            after == null ? request : request.withHeader("Last-Event-ID", after.toString()),
            "text/event-stream",
            MAX_SILENCE);
    if (response == null) {
      return null;
    }
    try {
      EventReader reader = new EventReader(response.body());
      // The first step is a comment that says where the watch starts.
      return new Source(attempt, response, reader, reader.next().position());
    } catch (IOException ended) {
      response.close();
      throw ended;
    }
  }

  private void run() {
    try {
      while (!done.isDone()) {
        Source open = source;
        if (open == null) {
          reconnect();
        } else if (reload != null && advanceEpoch(open)) {
          mustReload = true;
          disconnect();
        } else {
          deliver(open);
        }
      }
    } catch (RuntimeException | Error | InterruptedException failure) {
      done.completeExceptionally(failure);
    } finally {
      disconnect();
    }
  }

  /** Whether the node or the position shows a newer epoch than before. */
  private boolean advanceEpoch(Source open) {
    long before = epoch;
    epoch = Math.max(epoch, Math.max(open.attempt().epoch(), position().epoch()));
    return epoch > before;
  }

  private void reconnect() throws InterruptedException {
    Thread.sleep(RETRY_MILLIS);
    try {
      if (mustReload && reload != null) {
        position = reload.get();
        mustReload = false;
      }
      connect();
    } catch (UnavailableException notYet) {
      // A watch waits for its cluster without a deadline.
    }
  }

  private void deliver(Source open) {
    EventReader.Step step;
    try {
      step = open.reader().next();
    } catch (IOException ended) {
      if (!done.isDone()) {
        open.attempt().abandonNode();
      }
      disconnect();
      return;
    }
    if (!done.isDone()) {
      if (!step.events().isEmpty()) {
        listener.accept(step.events());
      }
      position = step.position();
    }
  }

  private void disconnect() {
    Source open = source;
    source = null;
    if (open != null) {
      open.response().close();
    }
  }

  /** Ends the watch. A call of the listener that has begun may still be running. */
  @Override
  public void close() {
    done.complete(null);
    disconnect();
  }
}
