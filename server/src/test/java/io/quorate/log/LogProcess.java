package io.quorate.log;

import io.quorate.core.data.Journal;
import io.quorate.core.state.StateHead;
import io.quorate.log.LogPromiseBroken.Promise;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One process with a log, from start to end, and the state that its node would have. */
final class LogProcess implements Log.Listener {

  private record Written(long atNanos, long position) {}

  final Log log;
  final StateModel state = new StateModel();
  private final Deque<Written> written = new ArrayDeque<>();
  private @Nullable Recovered recovered;
  private @Nullable SnapshotRun run;
  private long runEnd;
  @Nullable IOException failed;
  long persisted;

  /** Position after the last vote or epoch entered. */
  private long promised;

  /** The fsynced position before the last fsync that had data to write. */
  long forcedBeforeLast;

  /** A start with the last complete snapshot has to reach at least this position. */
  long snapshotThrough;

  LogProcess(DataDirectory directory, LogSettings settings, LongSupplier nanoTime) {
    this.log = new Log(directory, settings, nanoTime, this);
  }

  StateModel replay() throws CorruptionException, IOException {
    recovered = log.replay(state);
    persisted = log.persisted();
    return state;
  }

  Recovered recovered() {
    if (recovered == null) {
      throw new IllegalStateException();
    }
    return recovered;
  }

  void tell(History history, Consumer<Journal> call) {
    StateHead before = state.stateHead();
    call.accept(log);
    call.accept(state);
    history.add(log.position(), call);
    StateHead now = state.stateHead();
    if (!now.votedFor().equals(before.votedFor()) || !now.epochState().equals(before.epochState())) {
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

  void drain() {
    long fsynced = log.counts().forced();
    log.drain();
    recordFsync(fsynced);
  }

  void close() throws IOException {
    long fsynced = log.counts().forced();
    log.close();
    recordFsync(fsynced);
  }

  private void recordFsync(long before) {
    if (log.counts().forced() > before) {
      forcedBeforeLast = before;
    }
  }

  /** Begins a snapshot when one is due, or does its next step. */
  void snapshot(LogTally tally) {
    if (run == null) {
      if (log.snapshotDue() && !state.isInstalling()) {
        run = log.beginSnapshot(state.stateHead(), state.walk());
        tally.count("snapshots begun");
      }
      return;
    }
    switch (run.step()) {
      case MORE -> {}
      case WAITS_FOR_END_OF_LOG -> {
        run.noteEndOfLog();
        runEnd = log.position();
      }
      case WAITS_FOR_LOG -> drain();
      case DONE -> {
        tally.count("snapshots done");
        snapshotThrough = runEnd;
        run = null;
      }
      case GIVEN_UP -> {
        tally.count("snapshots aborted");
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
    LogPromiseBroken.check(failed == null, Promise.FAILURE_IS_FINAL, "persisted after a failure");
    LogPromiseBroken.check(
        position > persisted && position <= log.position(),
        Promise.FAILURE_IS_FINAL,
        "persisted " + position);
    persisted = position;
  }

  @Override
  public void failed(IOException cause) {
    LogPromiseBroken.check(failed == null, Promise.FAILURE_IS_FINAL, "failed twice");
    LogPromiseBroken.check(
        !(cause instanceof NoSpaceException), Promise.FULL_IS_NO_FAILURE, cause.toString());
    failed = cause;
  }
}
