package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.record.RecordQueue;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.FaultyStorage;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bug on one of the log's threads does not leave a node half alive. */
final class LogThreadsTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 64 << 10, 10_000);

  @TempDir Path temporary;

  private final AtomicLong persisted = new AtomicLong();
  private final Queue<IOException> failures = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean listenerIsBroken = new AtomicBoolean();

  private final Log.Listener listener =
      new Log.Listener() {
        @Override
        public void persisted(long position) {
          if (listenerIsBroken.get()) {
            throw new IllegalStateException("planted: nobody listens");
          }
          persisted.set(position);
        }

        @Override
        public void failed(IOException cause) {
          failures.add(cause);
        }
      };

  private static Mutation mutation(long version) {
    return new Mutation(Key.of("key"), new byte[200], 1, version);
  }

  private FaultyStorage storage(String name) throws IOException {
    return new FaultyStorage(FileSystemStorage.createDirectory(temporary.resolve(name)));
  }

  private Log open(Storage storage) throws Exception {
    Log log = new Log(DataDirectory.open(storage, 1, 77), SETTINGS, System::nanoTime, listener);
    log.replay(new StateModel(), new ReadProgress());
    return log;
  }

  private void assertFailed(Log log, String bug) {
    await().until(() -> !failures.isEmpty());
    assertThat(failures).hasSize(1);
    assertThat(failures.peek()).hasMessageContaining(bug);
    assertThat(log.freeBytes()).isZero();
    assertThat(log.isFull()).isTrue();
  }

  @Test
  void bugOnTheLogThreadFailsTheLogLikeAFailedFsync() throws Exception {
    for (Throwable bug :
        List.of(
            new IllegalStateException("planted"),
            new UncheckedIOException("planted", new IOException()),
            new OutOfMemoryError("planted"))) {
      FaultyStorage storage = storage(bug.getClass().getSimpleName());
      Log log = open(storage);
      persisted.set(0);
      failures.clear();
      try (LogThreads threads = new LogThreads(log, Runnable::run)) {
        threads.start();
        log.stored(mutation(1));
        await().until(() -> persisted.get() == log.position());
        storage.breakAt("fsync segment", bug);
        log.stored(mutation(2));
        assertFailed(log, bug.toString());
        storage.repair();
        log.stored(mutation(3));
        assertThat(log.drain()).isEqualTo(GroupCommit.NOTHING_TO_DO);
      }
      assertThat(persisted.get()).isLessThan(log.position());
      assertThat(failures).hasSize(1);
    }
  }

  @Test
  void fullLogWaitsForSpaceDespiteNewRecords() throws Exception {
    FaultyStorage storage = storage("full");
    Log log = open(storage);
    storage.breakAt("fsync segment", new NoSpaceException("planted"));
    for (int version = 1; version <= 2; version++) {
      log.stored(mutation(version));
      log.drain();
    }
    log.stored(mutation(3));
    assertWaitsForSpace(log, storage);
  }

  @Test
  void logStartedOnAFullDiskWaitsForSpaceDespiteNewRecords() throws Exception {
    FaultyStorage storage = storage("full");
    Log before = open(storage);
    before.stored(mutation(1));
    before.close();
    storage.breakAt("fsync segment", new NoSpaceException("planted"));
    Log log = open(storage);
    log.stored(mutation(2));
    assertWaitsForSpace(log, storage);
  }

  /** Expects a log with unwritten records to wait until disk space is free. */
  private void assertWaitsForSpace(Log log, FaultyStorage storage) throws IOException {
    try (LogThreads threads = new LogThreads(log, Runnable::run)) {
      threads.start();
      await("its thread is parked").until(() -> hasParkedThread(log.queue()));
      assertThat(persisted.get()).isLessThan(log.position());
      storage.repair();
      await().until(() -> persisted.get() == log.position());
    }
    assertThat(failures).isEmpty();
  }

  private static boolean hasParkedThread(RecordQueue queue) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> LockSupport.getBlocker(thread) == queue);
  }

  @Test
  void throwingListenerFailsTheLog() throws Exception {
    Log log = open(storage("listener"));
    try (LogThreads threads = new LogThreads(log, Runnable::run)) {
      threads.start();
      listenerIsBroken.set(true);
      log.stored(mutation(1));
      assertFailed(log, "planted: nobody listens");
    }
  }

  @Test
  void snapshotIsAbortedWhenABugHitsAnyOfItsSteps() throws Exception {
    for (String operation :
        List.of("create snapshot", "fsync snapshot", "rename snapshot", "list")) {
      FaultyStorage storage = storage(operation);
      Log log = open(storage);
      storage.breakAt(operation, new UncheckedIOException("planted", new IOException()));
      try (LogThreads threads = new LogThreads(log, Runnable::run)) {
        threads.start();
        assertThat(begin(threads)).isTrue();
        await().until(() -> begin(threads));
        storage.repair();
        await().until(() -> begin(threads));
        log.stored(mutation(1));
        await().until(() -> persisted.get() == log.position());
      }
    }
    assertThat(failures).isEmpty();
  }

  private static boolean begin(LogThreads threads) {
    return threads.beginSnapshot(new StateModel().stateHead(), new Store(HeapRegions.NONE));
  }

  @Test
  void recordsOfAnOpenGroupShareOneFsyncOnceTheyAreSubmitted() throws Exception {
    Log log = open(storage("group"));
    Queue<Runnable> loop = new ArrayDeque<>();
    AtomicBoolean groupIsOpen = new AtomicBoolean(true);
    try (LogThreads threads = new LogThreads(log, loop::add)) {
      threads.keepGroupOpenWhile(groupIsOpen::get);
      threads.start();
      await().until(() -> log.segments().hasSpare() && hasParkedThread(log.queue()));

      for (int version = 1; version <= 100; version++) {
        log.stored(mutation(version));
      }
      loop.remove().run();
      assertThat(loop).as("one task for the whole group").isEmpty();
      assertThat(persisted.get()).isZero();

      threads.submit();
      await().until(() -> persisted.get() == log.position());
      assertThat(log.counts().fsyncs().count()).isOne();

      groupIsOpen.set(false);
      log.stored(mutation(101));
      loop.remove().run();
      await("the end of the turn submits it").until(() -> persisted.get() == log.position());
    }
  }

  @Test
  void closingPersistsAnOpenGroup() throws Exception {
    Log log = open(storage("closed"));
    try (LogThreads threads = new LogThreads(log, Runnable::run)) {
      threads.keepGroupOpenWhile(() -> true);
      threads.start();
      log.stored(mutation(1));
    }
    assertThat(persisted.get()).isPositive().isEqualTo(log.position());
  }
}
