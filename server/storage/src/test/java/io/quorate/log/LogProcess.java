package io.quorate.log;

import io.quorate.core.data.Journal;
import io.quorate.core.state.StateHead;
import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.recovery.RecoverySummary;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One process with a log, from start to end, and the state that its node would have. */
public final class LogProcess implements Log.Listener {

  private record Written(long atNanos, long position) {}

  public final Log log;
  public final StateModel state = new StateModel();
  private final Deque<Written> written = new ArrayDeque<>();
  private @Nullable RecoverySummary recovered;
  private @Nullable SnapshotTask run;
  private long runEnd;
  @Nullable IOException failed;
  long persisted;

  /** Position after the last vote or epoch entered. */
  private long promised;

  private final boolean fsyncsAlways;

  /** The position that the log has promised to keep in a crash, by reporting it as persisted. */
  private long durable;

  /** The fsynced position before the last fsync that had data to write. */
  long fsyncedBeforeLast;

  /** A start with the last complete snapshot has to reach at least this position. */
  long snapshotThrough;

  boolean hasAppended;
  boolean hasAbortedSnapshot;

  public LogProcess(DataDirectory directory, LogSettings settings, LongSupplier nanoTime) {
    this.log = new Log(directory, settings, nanoTime, this);
    this.fsyncsAlways = settings.fsync().kind() == Fsync.Kind.ALWAYS;
  }

  /** Opens the directory and replays its log, with a clock that stands still. */
  public static LogProcess start(MemoryStorage storage, long incarnation, LogSettings settings)
      throws RefusedException, CorruptionException, IOException {
    var process = new LogProcess(DataDirectory.open(storage, 1, incarnation), settings, () -> 0);
    process.replay();
    return process;
  }

  public StateModel replay() throws CorruptionException, IOException {
    recovered = log.replay(state, new ReadProgress());
    persisted = log.persisted();
    return state;
  }

  public RecoverySummary recovered() {
    if (recovered == null) {
      throw new IllegalStateException();
    }
    return recovered;
  }

  public void append(History history, Consumer<Journal> call) {
    StateHead before = state.stateHead();
    call.accept(log);
    call.accept(state);
    hasAppended = true;
    history.add(log.position(), call);
    StateHead now = state.stateHead();
    if (!now.votedFor().equals(before.votedFor())
        || !now.epochState().equals(before.epochState())) {
      promised = log.position();
    }
  }

  /**
   * Other nodes rely on everything up to this position; it survives a crash of the machine with
   * every fsync policy.
   */
  long promised() {
    return persisted >= promised ? promised : 0;
  }

  /** Returns the nanoseconds until the next call is due. */
  public long drain() {
    long fsynced = log.counts().fsynced();
    long nextNanos = log.drain();
    recordFsync(fsynced);
    return nextNanos;
  }

  public void close() throws IOException {
    long fsynced = log.counts().fsynced();
    log.close();
    recordFsync(fsynced);
  }

  /** The log's own count of fsyncs can only add to what follows from its promises. */
  private void recordFsync(long before) {
    if (log.counts().fsynced() > before) {
      fsyncedBeforeLast = Math.max(fsyncedBeforeLast, before);
    }
    long now = fsyncsAlways ? persisted : promised();
    if (now > durable) {
      fsyncedBeforeLast = Math.max(fsyncedBeforeLast, durable);
      durable = now;
    }
  }

  /** Begins a snapshot when one is due, or does its next step. */
  public void snapshot(LogTally tally) {
    if (run == null) {
      if (log.snapshotDue(0) && !state.isInstalling()) {
        run = log.beginSnapshot(state.stateHead(), state.walk());
        tally.count("snapshots begun");
      }
      return;
    }
    switch (run.step()) {
      case MORE -> {}
      case WAITS_FOR_END_OF_LOG -> {
        run.captureLogEnd();
        runEnd = log.position();
      }
      case WAITS_FOR_LOG -> drain();
      case DONE -> {
        tally.count("snapshots done");
        snapshotThrough = runEnd;
        run = null;
      }
      case ABORTED -> {
        tally.count("snapshots aborted");
        hasAbortedSnapshot = true;
        run = null;
      }
    }
  }

  /** Records which position is persisted at this time. */
  void written(long nowNanos) {
    if (written.isEmpty() || written.getLast().position() < persisted) {
      written.addLast(new Written(nowNanos, persisted));
    }
  }

  /** The position that was persisted at that time. */
  long interval(long nanos) {
    return written.stream()
        .filter(one -> one.atNanos() <= nanos)
        .mapToLong(Written::position)
        .max()
        .orElse(0);
  }

  @Override
  public void persisted(long position) {
    LogInvariantViolation.check(
        failed == null, Invariant.FAILURE_IS_FINAL, "persisted after a failure");
    LogInvariantViolation.check(
        position > persisted && position <= log.position(),
        Invariant.FAILURE_IS_FINAL,
        "persisted " + position);
    persisted = position;
  }

  @Override
  public void failed(IOException cause) {
    LogInvariantViolation.check(failed == null, Invariant.FAILURE_IS_FINAL, "failed twice");
    LogInvariantViolation.check(
        !(cause instanceof NoSpaceException), Invariant.FULL_IS_NO_FAILURE, cause.toString());
    failed = cause;
  }
}
