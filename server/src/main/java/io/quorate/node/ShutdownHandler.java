package io.quorate.node;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;

/**
 * Waits for the request to stop this process: SIGTERM, SIGINT or, if configured, the end of
 * standard input. During startup, the process exits immediately.
 */
final class ShutdownHandler {

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread hook = new Thread(this::onSignal, "stop");
  private boolean running;

  /** Installs the shutdown hook and, optionally, a thread that watches standard input. */
  void install(boolean watchStdin) {
    Runtime.getRuntime().addShutdownHook(hook);
    if (watchStdin) {
      Thread watch = new Thread(() -> awaitEof(System.in), "stdin");
      watch.setDaemon(true);
      watch.start();
    }
  }

  private void onSignal() {
    requestStop();
    try {
      stopped.await();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    halt();
  }

  private synchronized void requestStop() {
    requested.countDown();
    if (!running) {
      halt();
    }
  }

  /** Exits with 0, because the JVM itself would exit with the signal's status. */
  private static void halt() {
    Runtime.getRuntime().halt(0);
  }

  private void awaitEof(InputStream in) {
    try {
      while (in.read() >= 0) {
        // the input is ignored; only its end matters
      }
    } catch (IOException closed) {
      // treated as end of input
    }
    requestStop();
  }

  /** Removes the shutdown hook, so that the process exits with its own status. */
  void uninstall() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // shutdown is already in progress
    }
  }

  /** Marks startup as complete. From then on, the node is stopped before the process exits. */
  synchronized void markRunning() {
    running = true;
  }

  /** Waits for the request, and stops the node. */
  void awaitAndStop(NodeRuntime node) throws InterruptedException {
    requested.await();
    try {
      node.stop();
    } finally {
      stopped.countDown();
    }
  }
}
