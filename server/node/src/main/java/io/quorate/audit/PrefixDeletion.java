package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;

/**
 * A delete by prefix, which takes one request for each page of keys.
 *
 * @param timeMillis when the first page got its revisions, by the wall clock
 * @param lastMillis the same for the last page
 * @param first the revision of the first deleted key
 * @param last the revision of the last one
 * @param continued whether the first page here began after a cursor, so that others preceded it
 * @param unfinished whether keys remained after the last page here
 * @param outcome of the last page, unless that of an earlier one is unknown
 */
public record PrefixDeletion(
    Client client,
    Key prefix,
    long deleted,
    long timeMillis,
    long lastMillis,
    Revision first,
    Revision last,
    boolean continued,
    boolean unfinished,
    AuditedWrite.Outcome outcome) {

  /** A page after a longer break belongs to another delete. */
  public static final long MAX_PAGE_GAP_MILLIS = 60_000;

  /** The last revision at which all of the keys existed. */
  public Revision revertTo() {
    return new Revision(first.epoch(), first.version() - 1);
  }

  /** Whether the write is the delete of one of these keys. */
  public boolean includes(AuditedWrite write) {
    return write.operation() == AuditedWrite.Operation.DELETE_PREFIX
        && client.equals(write.client())
        && write.key().startsWith(prefix)
        && first.compareTo(write.revision()) <= 0
        && write.revision().compareTo(last) <= 0;
  }

  boolean isContinuedBy(PrefixDeletion page) {
    return unfinished
        && client.equals(page.client)
        && prefix.equals(page.prefix)
        && page.timeMillis - lastMillis <= MAX_PAGE_GAP_MILLIS;
  }

  PrefixDeletion plus(PrefixDeletion page) {
    return new PrefixDeletion(
        client,
        prefix,
        deleted + page.deleted,
        timeMillis,
        page.lastMillis,
        first,
        page.last,
        continued,
        page.unfinished,
        outcome == AuditedWrite.Outcome.UNKNOWN ? outcome : page.outcome);
  }

  PrefixDeletion with(AuditedWrite.Outcome other) {
    return new PrefixDeletion(
        client, prefix, deleted, timeMillis, lastMillis, first, last, continued, unfinished, other);
  }
}
