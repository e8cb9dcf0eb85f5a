package io.quorate.http.events;

import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.audit.AuditedWrite;
import io.quorate.audit.PrefixDeletion;
import io.quorate.audit.WriteAudit;
import io.quorate.events.Event;
import io.quorate.events.NodeHistory;
import io.quorate.events.RecordedEvent;
import io.quorate.http.gather.MemberReport;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Builds this node's part of a response, as one viewer may see it. */
record OwnPart(MemberReport report, NodeHistory own, WriteAudit audit, Login viewer) {

  NodePart events() {
    List<RecordedEvent> events =
        Stream.concat(
                own.events().stream().map(this::withClient),
                audit.prefixDeletions().recent().stream()
                    .map(deletion -> PrefixEvents.of(deletion, own.node(), viewer)))
            .sorted(Comparator.comparingLong(RecordedEvent::timeMillis))
            .toList();
    return new NodePart(
        report,
        new NodeHistory(own.node(), own.startedMillis(), events, own.roles(), own.writes()),
        null);
  }

  private RecordedEvent withClient(RecordedEvent recorded) {
    Event event = recorded.event();
    Client client = event.client();
    if (client == null) {
      return recorded;
    }
    String author = viewer.maySee(client) ? client.toString() : "another client";
    return recorded.with(event.withText(author + ": " + event.text()));
  }

  NodePart writes(AuditedKeys keys, int limit) {
    // One more than the limit shows whether the response is truncated.
    List<AuditedWrite> found = audit.recent(keys::contains, limit + 1);
    List<PrefixDeletion> deletions =
        audit.prefixDeletions().recent().stream()
            .filter(deletion -> keys.overlaps(deletion.prefix()))
            .toList();
    Stream<RecordedEvent> single = found.stream().map(write -> toEvent(write, deletions));
    Stream<RecordedEvent> summaries =
        deletions.stream()
            .filter(deletion -> !knowsEachKey(deletion, keys))
            .filter(deletion -> found.stream().noneMatch(deletion::includes))
            .map(deletion -> PrefixEvents.summary(deletion, own.node(), viewer));
    List<RecordedEvent> writes = WriteEvents.inOrder(Stream.concat(single, summaries));
    return new NodePart(
        report,
        new NodeHistory(own.node(), own.startedMillis(), writes, List.of(), List.of()),
        new NodePart.Audit(audit.covers(keys.text()), audit.forgotten(), completeSinceMillis()));
  }

  private RecordedEvent toEvent(AuditedWrite write, List<PrefixDeletion> deletions) {
    RecordedEvent recorded = WriteEvents.of(write, own.node(), viewer);
    return deletions.stream()
        .filter(deletion -> deletion.includes(write))
        .findFirst()
        .map(deletion -> PrefixEvents.ofKey(recorded, deletion, viewer))
        .orElse(recorded);
  }

  /** Whether the audit has each of the requested keys that the delete has removed. */
  private boolean knowsEachKey(PrefixDeletion deletion, AuditedKeys keys) {
    return (audit.covers(keys.text()) || audit.covers(deletion.prefix()))
        && audit.remembersKeysOf(deletion);
  }

  /** A removed member takes the record of the writes that it led with it. */
  private long completeSinceMillis() {
    long removalMillis =
        own.events().stream()
            .filter(recorded -> recorded.event().isRemoval())
            .mapToLong(RecordedEvent::timeMillis)
            .max()
            .orElse(0);
    return Math.max(own.startedMillis(), Math.max(removalMillis, audit.forgottenMillis()));
  }
}
