package io.quorate.log.recovery;

/**
 * A summary of what recovery found on the disk.
 *
 * @param entries number of entries in the snapshot
 * @param records number of log records after the snapshot
 * @param position the end of the log
 * @param droppedBytes size of the torn end that was truncated; 0 when the end was clean
 * @param droppedFrom file and offset of the truncation; empty when the end was clean
 */
public record RecoverySummary(
    long entries, long records, long position, long droppedBytes, String droppedFrom) {

  public static RecoverySummary of(Recovery.Result found) {
    Recovery.LastSegment last = found.last();
    return new RecoverySummary(
        found.entries(),
        found.records(),
        found.position(),
        last == null ? 0 : last.droppedBytes(),
        last == null || last.droppedBytes() == 0 ? "" : last.location());
  }

  /** One line for the operator. */
  public String text() {
    return entries
        + " entries of a snapshot and "
        + records
        + " records of the log"
        + (droppedBytes == 0
            ? ""
            : "; dropped a torn end of " + droppedBytes + " bytes at " + droppedFrom);
  }
}
