package io.quorate.node.config;

import io.quorate.command.Durations;
import io.quorate.log.Fsync;
import io.quorate.log.LogSettings;
import io.quorate.peer.link.BatchSender;
import java.nio.file.Path;
import java.util.Optional;

/** Parses the variables for the data directory and the log. */
public final class DiskVariables {

  /** The value of DATA_DIR that keeps a node's data in memory only. */
  private static final String MEMORY = "none";

  /** Contains the default data directories, below the working directory. */
  private static final String DEFAULT_PARENT = "quorate-data";

  static final int VALUE_BYTES_LIMIT = 16 << 20;

  private static final int MAX_SEGMENT_BYTES = 1 << 30;
  private static final int MIN_SNAPSHOT_BYTES = 4096;
  private static final long MAX_SNAPSHOT_BYTES = 1L << 40;
  private static final long MAX_FSYNC_INTERVAL_MILLIS = 60_000;

  private DiskVariables() {}

  /** Whether DATA_DIR chooses memory. */
  public static boolean isInMemory(Environment environment) {
    return environment.get(Variable.DATA_DIR).filter(MEMORY::equalsIgnoreCase).isPresent();
  }

  /**
   * The data directory; empty for memory. The default is named after the port, which differs
   * between the nodes of one machine, and stays the same when a node restarts.
   */
  static Optional<Path> directory(Environment environment, int port)
      throws InvalidVariableException {
    if (isInMemory(environment)) {
      return Optional.empty();
    }
    Optional<Path> given = environment.path(Variable.DATA_DIR);
    if (given.isPresent()) {
      return given;
    }
    if (port == 0) {
      throw InvalidVariableException.unset(
          Variable.DATA_DIR,
          "with PORT=0 a restart would not find the default directory;"
              + " name a directory, or set DATA_DIR=none to keep the data in memory only");
    }
    return Optional.of(Path.of(DEFAULT_PARENT, "port-" + port).toAbsolutePath());
  }

  static LogSettings log(Environment environment, long queueBytes) throws InvalidVariableException {
    String fsync = environment.text(Variable.FSYNC);
    return new LogSettings(
        parseFsync(fsync).orElseThrow(() -> new InvalidVariableException(Variable.FSYNC, fsync)),
        segmentBytes(environment),
        environment.number(Variable.SNAPSHOT_BYTES, MIN_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES),
        queueBytes,
        appendBytes(environment));
  }

  /**
   * Parses {@code always}, {@code never} or {@code interval:50ms} (1 ms to a minute); empty for any
   * other text.
   */
  static Optional<Fsync> parseFsync(String text) {
    if (text.equals("always")) {
      return Optional.of(Fsync.ALWAYS);
    }
    if (text.equals("never")) {
      return Optional.of(Fsync.NEVER);
    }
    long millis =
        text.startsWith(Fsync.INTERVAL_PREFIX)
            ? Durations.millis(text.substring(Fsync.INTERVAL_PREFIX.length()))
            : -1;
    return millis < 1 || millis > MAX_FSYNC_INTERVAL_MILLIS
        ? Optional.empty()
        : Optional.of(Fsync.interval(millis * 1_000_000));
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
    long minBytes = 2 * appendBytes(environment);
    return (int) environment.number(Variable.SEGMENT_BYTES, minBytes, MAX_SEGMENT_BYTES);
  }

  private static long appendBytes(Environment environment) throws InvalidVariableException {
    return BatchSender.BATCH_BYTES + valueBytes(environment);
  }
}
