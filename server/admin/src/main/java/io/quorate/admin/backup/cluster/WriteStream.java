package io.quorate.admin.backup.cluster;

import io.quorate.admin.backup.folder.WriteVisitor;
import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.watch.EventReader;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A watch on one connection. Unlike the client's watches, it never resumes by itself, because its
 * reader has to check first that the next node continues the same history.
 */
public final class WriteStream implements AutoCloseable {

  /**
   * A whole write, or a heartbeat without mutations.
   *
   * @param position all selected writes through this revision have been delivered
   * @param before the revision before the write's batch, which may begin with other keys; for a
   *     heartbeat, its position
   */
  public record Step(List<Mutation> write, Revision position, Revision before) {}

  private final NodeUrl node;
  private final StreamedResponse response;
  private final EventReader events;

  WriteStream(NodeUrl node, StreamedResponse response) {
    this.node = node;
    this.response = response;
    this.events = new EventReader(response.body());
  }

  public NodeUrl node() {
    return node;
  }

  /**
   * The revision before the batch that this stream's start divides, or else that start.
   *
   * @throws ClusterException if the node does not have that write yet
   */
  public Revision batchBoundary(Revision start) throws ClusterException {
    String before = response.head().header("Before-Batch");
    if (before.isEmpty()) {
      return start;
    }
    return Revision.parse(before)
        .orElseThrow(() -> new ClusterException(node + " does not have " + start + " yet"));
  }

  /** Waits for the next step. Fails when the stream ends. */
  public Step next() throws ClusterException {
    EventReader.Step step;
    try {
      step = events.next();
    } catch (IOException ended) {
      throw ClusterException.of(node, ended);
    }
    List<Mutation> write = new ArrayList<>(step.events().size());
    for (Event event : step.events()) {
      write.add(toMutation(event, step.events().size() - write.size() - 1));
    }
    var position = new Revision(step.position().epoch(), step.position().version());
    Revision before =
        write.isEmpty()
            ? position
            : Revision.parse(events.beforeBatch()).orElse(WriteVisitor.before(write));
    return new Step(write, position, before);
  }

  private static Mutation toMutation(Event event, int mutationsAfter) {
    KeyValue entry = event.entry();
    var attributes =
        new Attributes(
            /* required= */ 0,
            entry.expiresAt().map(Instant::toEpochMilli).orElse(0L),
            event.type() == Event.Type.EXPIRE,
            mutationsAfter,
            /* receipt= */ null,
            /* receiptOnly= */ false,
            entry.lease().map(Key::of).orElse(null),
            entry.grace().map(Duration::toMillis).orElse(0L),
            /* listed= */ false);
    return new Mutation(
        Key.of(entry.key()),
        event.type() == Event.Type.PUT ? entry.value() : null,
        entry.revision().epoch(),
        entry.revision().version(),
        attributes);
  }

  /** Any thread may call this, to end a blocked {@link #next}. */
  @Override
  public void close() {
    response.close();
  }
}
