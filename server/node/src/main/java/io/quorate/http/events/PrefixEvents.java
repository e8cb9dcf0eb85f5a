package io.quorate.http.events;

import io.quorate.access.Login;
import io.quorate.access.Role;
import io.quorate.audit.AuditedWrite;
import io.quorate.audit.PrefixDeletion;
import io.quorate.core.data.Key;
import io.quorate.core.data.Plural;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Presents deletes by prefix as events. */
final class PrefixEvents {

  private PrefixEvents() {}

  /** The event of the cluster. The prefix is left out unless the viewer may read such keys. */
  static RecordedEvent of(PrefixDeletion deletion, String node, Login viewer) {
    return recorded(deletion, node, viewer, Event.of(EventKind.PREFIX_DELETED, ""));
  }

  /** Stands in a list of writes for keys that are not audited, or no longer in memory. */
  static RecordedEvent summary(PrefixDeletion deletion, String node, Login viewer) {
    Event write =
        Event.of(EventKind.WRITE, "")
            .with(Detail.OPERATION, AuditedWrite.Operation.DELETE_PREFIX.label())
            .with(Detail.KEY, deletion.prefix().toString())
            .with(Detail.SUMMARY, true);
    return recorded(deletion, node, viewer, write);
  }

  /** Adds the whole delete to the write of one of its keys. */
  static RecordedEvent ofKey(RecordedEvent write, PrefixDeletion deletion, Login viewer) {
    return write.with(described(withDetails(write.event(), deletion, viewer)));
  }

  private static RecordedEvent recorded(
      PrefixDeletion deletion, String node, Login viewer, Event base) {
    Event event =
        withDetails(base, deletion, viewer)
            .with(Detail.REVISION, deletion.last().toString())
            .with(Detail.OUTCOME, deletion.outcome().label());
    String id = "delete-" + deletion.first() + "-" + deletion.timeMillis();
    return new RecordedEvent(
        id, node, described(event), deletion.timeMillis(), deletion.lastMillis(), 1);
  }

  private static Event withDetails(Event base, PrefixDeletion deletion, Login viewer) {
    Event event =
        base.with(Detail.DELETED, deletion.deleted())
            .with(Detail.REVERT_TO, deletion.revertTo().toString())
            .with(Detail.CONTINUED, deletion.continued())
            .with(Detail.UNFINISHED, deletion.unfinished());
    if (maySee(viewer, deletion.prefix())) {
      event = event.with(Detail.PREFIX, deletion.prefix().toString());
    }
    if (viewer.maySee(deletion.client())) {
      event = event.with(Detail.CLIENT, deletion.client());
    }
    return event;
  }

  private static boolean isOfOneKey(Event event) {
    return event.is(EventKind.WRITE) && !event.flag(Detail.SUMMARY);
  }

  private static boolean maySee(Login viewer, Key prefix) {
    return viewer.role().compareTo(Role.READ) >= 0
        && (viewer.covers(prefix) || viewer.prefix().startsWith(prefix));
  }

  private static Event described(Event event) {
    String prefix = event.text(Detail.PREFIX);
    String outcome = event.text(Detail.OUTCOME);
    return event.withText(
        Objects.toString(event.client(), "another client")
            + ": deleted "
            + Plural.of(event.number(Detail.DELETED), "key")
            + (prefix.isEmpty() ? " by prefix" : " with the prefix " + prefix)
            + (isOfOneKey(event) ? ", including " + event.text(Detail.KEY) : "")
            + (outcome.equals(AuditedWrite.Outcome.CONFIRMED.label()) ? "" : ", outcome " + outcome)
            + (event.flag(Detail.UNFINISHED) ? ", and more remained" : "")
            + "; the revision before is "
            + event.text(Detail.REVERT_TO)
            + (event.flag(Detail.CONTINUED)
                ? ", but earlier pages of this delete are unknown, and need an earlier one"
                : ""));
  }

  /**
   * Joins the parts of a delete that has continued on another leader.
   *
   * @param events in the order of time
   */
  static List<RecordedEvent> joined(List<RecordedEvent> events) {
    List<RecordedEvent> joined = new ArrayList<>();
    for (RecordedEvent event : events) {
      boolean continues = event.event().flag(Detail.CONTINUED) && !isOfOneKey(event.event());
      int start = continues ? indexOfStart(joined, event) : -1;
      if (start < 0) {
        joined.add(event);
      } else {
        joined.set(start, join(joined.get(start), event));
      }
    }
    return joined;
  }

  private static int indexOfStart(List<RecordedEvent> earlier, RecordedEvent rest) {
    String prefix = rest.event().text(Detail.PREFIX);
    for (int i = earlier.size() - 1; i >= 0; i--) {
      Event start = earlier.get(i).event();
      if (start.flag(Detail.UNFINISHED)
          && !isOfOneKey(start)
          && start.text(Detail.PREFIX).equals(prefix)
          && Objects.equals(start.client(), rest.event().client())
          && rest.timeMillis() - earlier.get(i).lastMillis()
              <= PrefixDeletion.MAX_PAGE_GAP_MILLIS) {
        return i;
      }
    }
    return -1;
  }

  private static RecordedEvent join(RecordedEvent start, RecordedEvent rest) {
    Event first = start.event();
    Event last = rest.event();
    boolean confirmed = first.text(Detail.OUTCOME).equals(AuditedWrite.Outcome.CONFIRMED.label());
    Event whole =
        first
            .with(Detail.DELETED, first.number(Detail.DELETED) + last.number(Detail.DELETED))
            .with(Detail.REVISION, last.text(Detail.REVISION))
            .with(Detail.OUTCOME, (confirmed ? last : first).text(Detail.OUTCOME))
            .with(Detail.UNFINISHED, last.flag(Detail.UNFINISHED));
    return new RecordedEvent(
        start.id(), start.node(), described(whole), start.timeMillis(), rest.lastMillis(), 1);
  }
}
