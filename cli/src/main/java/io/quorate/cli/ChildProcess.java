package io.quorate.cli;

import io.quorate.loadgen.process.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A command that runs with this process's streams and environment. */
final class ChildProcess {
  /** The launcher replaces a locale without UTF-8, and saves the user's LC_ALL here. */
  private static final String SAVED_LOCALE = "QUORATE_SAVED_LC_ALL";

  private static final long POLL_MILLIS = 10;

  private static final long SCAN_MILLIS = 500;

  /** A process that a signal has ended has this status plus the signal's number. */
  private static final int SIGNALLED = 128;

  private final Process process;

  /**
   * The process and its descendants so far. An orphan can no longer be found through its parent.
   */
  private List<ProcessHandle> tree;

  ChildProcess(List<String> command, Map<String, String> variables) throws IOException {
    ProcessBuilder builder = Launcher.builder(command).inheritIO();
    Map<String, String> environment = builder.environment();
    environment.putAll(variables);
    environment.remove("QUORATE_COMMAND");
    String locale = environment.remove(SAVED_LOCALE);
    if (locale != null) {
      environment.compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
    }
    process = builder.start();
    tree = List.of(process.toHandle());
  }

  /**
   * Waits until the process exits or the future completes, and keeps track of descendants
   * meanwhile.
   */
  void awaitExitOr(CompletableFuture<?> event) throws InterruptedException {
    CountDownLatch over = new CountDownLatch(1);
    CompletableFuture.anyOf(process.onExit(), event).thenRun(over::countDown);
    while (!over.await(SCAN_MILLIS, TimeUnit.MILLISECONDS)) {
      scan();
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Whether a signal has ended the process, which must have exited. */
  boolean wasSignalled() {
    return process.exitValue() > SIGNALLED;
  }

  int status() throws InterruptedException {
    return process.waitFor();
  }

  /** Sends SIGTERM to the process and its descendants. */
  void terminate() {
    scan().forEach(ProcessHandle::destroy);
  }

  /** Sends SIGKILL to the process and its descendants. */
  void kill() {
    scan().forEach(ProcessHandle::destroyForcibly);
  }

  /** Waits for the process and its descendants to end, but only while the condition holds. */
  void awaitAll(Duration limit, BooleanSupplier condition) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    while (tree.stream().anyMatch(ProcessHandle::isAlive)
        && condition.getAsBoolean()
        && System.nanoTime() - deadlineNanos < 0) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  private List<ProcessHandle> scan() {
    Set<ProcessHandle> found = new LinkedHashSet<>();
    for (ProcessHandle known : tree) {
      if (known.isAlive() && found.add(known)) {
        known.descendants().forEach(found::add);
      }
    }
    tree = List.copyOf(found);
    return tree;
  }
}
