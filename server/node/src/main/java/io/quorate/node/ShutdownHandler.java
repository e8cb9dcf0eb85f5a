package io.quorate.node;

import io.quorate.client.http.Threads;
import io.quorate.logging.StandardError;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the request to stop this process: SIGTERM, SIGINT, SIGHUP or, if configured, the end of
 * standard input. During startup, the process exits immediately.
 */
final class ShutdownHandler {

  private static final Logger LOG = LoggerFactory.getLogger(ShutdownHandler.class);

  /** Java has no supported API for signals, but names the thread that handles one after it. */
  private static final Pattern SIGNAL_THREAD = Pattern.compile("(SIG[A-Z]+) handler");

  private final CountDownLatch requested = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread hook = new Thread(this::onSignal, "stop");
  private boolean running;

  /** Installs the shutdown hook and, optionally, a thread that watches standard input. */
  void install(boolean watchStdin) {
    Runtime.getRuntime().addShutdownHook(hook);
    if (watchStdin) {
      Threads.daemon("stdin", () -> awaitEof(System.in)).start();
    }
  }

  private static String signal() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(thread -> SIGNAL_THREAD.matcher(thread.getName()))
        .filter(Matcher::matches)
        .map(name -> name.group(1))
        .findFirst()
        .orElse("a signal");
  }

  private void onSignal() {
    String signal = signal();
    if (signal.equals("SIGHUP")) {
      LOG.warn("stopping on SIGHUP; certificates and tokens are reloaded without a signal");
    } else {
      LOG.info("stopping on {}", signal);
    }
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
    StandardError.INSTANCE.drain();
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
    LOG.info("stopping, because standard input was closed");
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
