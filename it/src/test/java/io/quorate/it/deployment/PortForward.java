package io.quorate.it.deployment;

import io.quorate.command.LoopbackPort;
import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A local port that is forwarded to a pod and to its replacements. Uses {@code kubectl
 * port-forward}, which works with any cluster, and restarts kubectl whenever it exits or reports an
 * error.
 */
final class PortForward implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ProcessBuilder command;
  private final int port = LoopbackPort.next();
  private @Nullable Process running;
  private boolean closed;

  /**
   * @param pod the pod's name; the pod need not exist yet
   * @param podPort the port that the pod listens on
   */
  PortForward(Kubernetes kubernetes, String pod, int podPort) {
    command =
        kubernetes
            .command("port-forward", "pod/" + pod, port + ":" + podPort)
            .redirectOutput(Redirect.DISCARD);
    Thread supervisor = new Thread(this::supervise, "port-forward-" + pod);
    supervisor.setDaemon(true);
    supervisor.start();
  }

  /** The port of 127.0.0.1. */
  int number() {
    return port;
  }

  private void supervise() {
    for (Process kubectl = next(); kubectl != null; kubectl = next()) {
      try (BufferedReader errors = kubectl.errorReader()) {
        // The first error means that the pod does not exist or has been replaced.
        errors.readLine();
      } catch (IOException ended) {
        // The loop starts a new kubectl.
      }
      Launcher.killTree(kubectl);
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private synchronized @Nullable Process next() {
    if (closed) {
      return null;
    }
    running = Command.start(command);
    return running;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (running != null) {
      Launcher.killTree(running);
    }
  }
}
