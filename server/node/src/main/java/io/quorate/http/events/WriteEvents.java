package io.quorate.http.events;

import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.audit.AuditedWrite;
import io.quorate.core.data.Revision;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.NodeHistory;
import io.quorate.events.RecordedEvent;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Presents audited writes as events. */
final class WriteEvents {

  private WriteEvents() {}

  /** Neither the text nor a detail names a client that the viewer may not see. */
  static RecordedEvent of(AuditedWrite write, String node, Login viewer) {
    Client client = write.client();
    String author = "";
    if (client != null) {
      author = viewer.maySee(client) ? client + ": " : "another client: ";
    }
    String text =
        author
            + write.operation().label()
            + " "
            + write.key()
            + ": revision "
            + write.revision()
            + ", "
            + write.outcome().label();
    Event event =
        Event.of(EventKind.WRITE, text)
            .with(Detail.OPERATION, write.operation().label())
            .with(Detail.KEY, write.key().toString())
            .with(Detail.REVISION, write.revision().toString())
            .with(Detail.OUTCOME, write.outcome().label());
    if (client != null && viewer.maySee(client)) {
      event = event.with(Detail.CLIENT, client);
    }
    return RecordedEvent.once(
        "write-" + write.revision() + "-" + write.timeMillis(), node, event, write.timeMillis());
  }

  /** The writes of all nodes in the order of their revisions, which no clock can disturb. */
  static List<RecordedEvent> merge(List<NodeHistory> histories) {
    return inOrder(
        PrefixEvents.joined(
            inOrder(histories.stream().flatMap(history -> history.events().stream())))
            .stream());
  }

  static List<RecordedEvent> inOrder(Stream<RecordedEvent> writes) {
    return writes.sorted(Comparator.comparing(WriteEvents::revision)).toList();
  }

  private static Revision revision(RecordedEvent write) {
    return Revision.parse(String.valueOf(write.event().details().get(Detail.REVISION)))
        .orElseGet(() -> new Revision(0, 0));
  }
}
