package io.quorate.events;

/**
 * A period in which a node had one role.
 *
 * @param id the start on the recording node's own clock, which no correction changes
 * @param leader the id of the node that this one followed, or its own if it led; else empty
 * @param estimated whether the span is inferred from the node's followers
 */
public record RoleSpan(
    long id,
    ObservedRole role,
    long epoch,
    String leader,
    long fromMillis,
    long toMillis,
    boolean estimated) {

  RoleSpan until(long millis) {
    return new RoleSpan(id, role, epoch, leader, fromMillis, millis, estimated);
  }

  RoleSpan shifted(long millis) {
    return new RoleSpan(id, role, epoch, leader, fromMillis + millis, toMillis + millis, estimated);
  }
}
