package io.quorate.node.config;

import io.quorate.log.Fsync;
import io.quorate.log.LogSettings;
import io.quorate.replication.link.BatchLane;

/** Parses the variables for the log. */
public final class DiskVariables {

  static final int VALUE_BYTES_LIMIT = 16 << 20;

  private static final int MAX_SEGMENT_BYTES = 1 << 30;
  private static final int MIN_SNAPSHOT_BYTES = 4096;
  private static final long MAX_SNAPSHOT_BYTES = 1L << 40;

  private DiskVariables() {}

  static LogSettings log(Environment environment) throws InvalidVariableException {
    String fsync = environment.text(Variable.FSYNC);
    return new LogSettings(
        Fsync.parse(fsync).orElseThrow(() -> new InvalidVariableException(Variable.FSYNC, fsync)),
        segmentBytes(environment),
        environment.number(Variable.SNAPSHOT_BYTES, MIN_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES));
  }

  /** The configured maximum size of a value; a small heap may lower the effective limit. */
  public static long valueBytes(Environment environment) throws InvalidVariableException {
    return environment.number(Variable.MAX_VALUE_BYTES, 0, VALUE_BYTES_LIMIT);
  }

  /**
   * A follower accepts a batch only if it is certain to fit in the rest of one segment. The largest
   * batch is a full one plus one value. That batch has to fit in half of a segment, beside the
   * log's own reserve, or a follower could refuse it for ever.
   */
  private static int segmentBytes(Environment environment) throws InvalidVariableException {
    long minBytes = 2 * (BatchLane.BATCH_BYTES + valueBytes(environment));
    return (int) environment.number(Variable.SEGMENT_BYTES, minBytes, MAX_SEGMENT_BYTES);
  }
}
