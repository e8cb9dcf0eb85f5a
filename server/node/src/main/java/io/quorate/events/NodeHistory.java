package io.quorate.events;

import java.util.List;

/**
 * What one node remembers. All lists are in the order of time.
 *
 * @param roles the last one is the node's current role
 */
public record NodeHistory(
    String node,
    long startedMillis,
    List<RecordedEvent> events,
    List<RoleSpan> roles,
    List<WriteSecond> writes) {

  /** The same history on a clock that is ahead by so much. */
  public NodeHistory shifted(long millis) {
    return new NodeHistory(
        node,
        startedMillis + millis,
        events.stream().map(event -> event.shifted(millis)).toList(),
        roles.stream().map(span -> span.shifted(millis)).toList(),
        writes.stream().map(second -> second.shifted(millis)).toList());
  }
}
