package io.quorate.log;

/**
 * The fsync policy, which defines when a record counts as persisted.
 *
 * @param kind when the log is fsynced
 * @param intervalNanos longest time between two fsyncs with {@link Kind#INTERVAL}; otherwise 0
 */
public record Fsync(Kind kind, long intervalNanos) {

  /** When the log is fsynced. */
  public enum Kind {
    /** Before a record counts as persisted. */
    ALWAYS,
    /** At an interval; a record counts as persisted once it is written. */
    INTERVAL,
    /**
     * Only when a segment is full, and before a snapshot or a seal; a record counts as persisted
     * once it is written.
     */
    NEVER
  }

  public static final Fsync ALWAYS = new Fsync(Kind.ALWAYS, 0);
  public static final Fsync NEVER = new Fsync(Kind.NEVER, 0);

  /** What precedes the time in the text of an interval policy. */
  public static final String INTERVAL_PREFIX = "interval:";

  /** A policy that fsyncs at least once per interval. */
  public static Fsync interval(long nanos) {
    return new Fsync(Kind.INTERVAL, nanos);
  }

  /** One sentence for operators: which acknowledged writes this node may lose, and when. */
  public String mayLose() {
    return mayLoseOfPersisted() + "; but a write with w=0 may be lost in any failure";
  }

  private String mayLoseOfPersisted() {
    return switch (kind) {
      case ALWAYS -> "nothing that was acknowledged, as long as the disk honours fsync";
      case INTERVAL ->
          "when the machine stops without warning, what was acknowledged in the last "
              + intervalNanos / 1_000_000
              + " ms; nothing when only the process stops";
      case NEVER ->
          "when the machine stops without warning, all that the operating system had not written"
              + " by then; nothing when only the process stops";
    };
  }

  /** The policy as the variable FSYNC spells it. */
  @Override
  public String toString() {
    return switch (kind) {
      case ALWAYS -> "always";
      case INTERVAL -> INTERVAL_PREFIX + intervalNanos / 1_000_000 + "ms";
      case NEVER -> "never";
    };
  }
}
