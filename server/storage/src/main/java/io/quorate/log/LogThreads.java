package io.quorate.log;

import io.quorate.core.state.StateHead;
import io.quorate.core.store.Store;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a log: one writes and fsyncs it, and one writes a snapshot when one is due. */
public final class LogThreads implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LogThreads.class);

  /** How often a waiting snapshot polls whether it can continue. */
  private static final long POLL_MILLIS = 10;

  private final Log log;
  private final Executor loop;
  private final Thread writer;
  private final Runnable endOfTurn = this::endTurn;
  private boolean endOfTurnScheduled;
  private BooleanSupplier groupIsOpen = () -> false;
  private @Nullable Thread snapshot;
  private volatile boolean closing;
  private @Nullable IOException closeFailure;

  /**
   * Creates the threads without starting them.
   *
   * @param loop runs tasks on the thread that appends to the log
   */
  public LogThreads(Log log, Executor loop) {
    this.log = log;
    this.loop = loop;
    this.writer = new Thread(this::write, "log");
    log.queue().setConsumer(writer, this::onAppend);
  }

  private void onAppend() {
    if (!endOfTurnScheduled) {
      endOfTurnScheduled = true;
      loop.execute(endOfTurn);
    }
  }

  private void endTurn() {
    endOfTurnScheduled = false;
    if (!groupIsOpen.getAsBoolean()) {
      submit();
    }
  }

  /**
   * By default, the writer starts once the appending thread has finished what it is doing, so that
   * all records of a request share an fsync. While this condition holds, it waits for {@link
   * #submit}.
   */
  public void keepGroupOpenWhile(BooleanSupplier condition) {
    groupIsOpen = condition;
  }

  /** Lets the writer persist all appended records. Called on the appending thread. */
  public void submit() {
    log.queue().submit();
  }

  /** Starts the writer thread. Called once, after {@link Log#replay}. */
  public void start() {
    writer.start();
  }

  private void write() {
    try {
      while (!closing) {
        long nanos = log.drain();
        if (nanos > 0 && !closing) {
          await(nanos);
        }
      }
      log.close();
    } catch (IOException error) {
      closeFailure = error;
    } catch (Throwable bug) {
      // Without this thread nothing is ever persisted again: that is as final as a failed fsync.
      try {
        LOG.error("the log thread is terminating after an unexpected error", bug);
      } finally {
        log.commit().fail(new IOException("the log thread terminated: " + bug, bug));
      }
    }
  }

  private void await(long nanos) {
    if (log.commit().isDiskFull()) {
      log.queue().pause(nanos);
    } else {
      log.queue().await(nanos);
    }
  }

  /**
   * Begins a snapshot as {@link Log#beginSnapshot} does, and writes it on its own thread. Called on
   * the appending thread.
   *
   * @return false if a snapshot is already in progress
   */
  public boolean beginSnapshot(StateHead head, Store store) {
    if (closing || (snapshot != null && snapshot.isAlive())) {
      return false;
    }
    SnapshotTask task = log.beginSnapshot(head, store);
    task.limitLog(store.sizeBytes(), log.snapshotFileBytes(store));
    task.hurryWhen(() -> closing);
    Thread thread = new Thread(() -> write(task), "snapshot");
    snapshot = thread;
    thread.start();
    return true;
  }

  private void write(SnapshotTask task) {
    try {
      runToCompletion(task);
    } catch (Throwable bug) {
      try {
        task.abort();
      } finally {
        LOG.error("{} aborted; another will be attempted later", task.text(), bug);
      }
    }
  }

  private void runToCompletion(SnapshotTask task) {
    boolean logEndRequested = false;
    SnapshotTask.Step step = task.step();
    while (step != SnapshotTask.Step.DONE && step != SnapshotTask.Step.ABORTED) {
      if (closing) {
        task.abort();
        return;
      }
      if (step == SnapshotTask.Step.WAITS_FOR_END_OF_LOG && !logEndRequested) {
        logEndRequested = true;
        loop.execute(task::captureLogEnd);
      } else if (step != SnapshotTask.Step.MORE) {
        pause();
      }
      step = task.step();
    }
    if (step == SnapshotTask.Step.DONE) {
      LOG.info("{} written", task.text());
    } else {
      LOG.warn("{} aborted: {}", task.text(), String.valueOf(task.cause()));
    }
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_MILLIS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Persists all appended records, stops the threads and closes the log. A snapshot in progress is
   * aborted. Called on the appending thread, or after the last append.
   */
  @Override
  public void close() throws IOException {
    closing = true;
    try {
      Thread writing = snapshot;
      if (writing != null) {
        writing.join();
      }
      log.queue().wake();
      if (writer.getState() == Thread.State.NEW) {
        log.close();
      }
      writer.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    IOException failure = closeFailure;
    if (failure != null) {
      throw failure;
    }
  }
}
