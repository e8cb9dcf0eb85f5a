package io.quorate.it;

import io.quorate.loadgen.process.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A port of this machine that leads to a pod, and then to the next one of the same name. Works with
 * any cluster: kubectl carries the connections, and is started again whenever it ends or complains.
 */
final class PortForward implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ProcessBuilder command;
  private final int port = FreePorts.next();
  private @Nullable Process running;
  private boolean closed;

  /**
   * @param pod which need not be there yet
   * @param podPort where it listens
   */
  PortForward(String pod, int podPort) {
    command =
        Kubernetes.command("port-forward", "pod/" + pod, port + ":" + podPort)
            .redirectOutput(Redirect.DISCARD);
    Thread keeper = new Thread(this::keep, "port-forward-" + pod);
    keeper.setDaemon(true);
    keeper.start();
  }

  /** The port of 127.0.0.1. */
  int number() {
    return port;
  }

  private void keep() {
    for (Process kubectl = next(); kubectl != null; kubectl = next()) {
      try (BufferedReader complaints = kubectl.errorReader()) {
        // The first one says that there is no such pod, or no longer the one that there was.
        complaints.readLine();
      } catch (IOException ended) {
        // The next one takes over.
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
