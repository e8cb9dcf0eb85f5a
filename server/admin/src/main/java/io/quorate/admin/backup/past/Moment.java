package io.quorate.admin.backup.past;

import io.quorate.core.data.Revision;
import java.time.Instant;
import java.time.ZoneId;

/** A moment as a user names it. */
public sealed interface Moment {

  /** The zone in which to print times. */
  ZoneId zone();

  /** The end of a backup. */
  record Latest(ZoneId zone) implements Moment {}

  record AtRevision(Revision revision, ZoneId zone) implements Moment {}

  record AtTime(Instant time, ZoneId zone) implements Moment {}
}
