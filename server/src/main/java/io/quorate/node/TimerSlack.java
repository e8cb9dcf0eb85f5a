package io.quorate.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel may wake a thread late by its timer slack, 50 µs by default, to wake several together.
 * A thread may lower its own without privileges; see proc(5), {@code /proc/pid/timerslack_ns},
 * where pid is that of the thread.
 */
final class TimerSlack {

  private static final Logger LOG = LoggerFactory.getLogger(TimerSlack.class);

  private static final Path THREAD_SELF = Path.of("/proc/thread-self");

  private TimerSlack() {}

  /**
   * Lowers the calling thread's slack to 1 ns if the kernel supports that; otherwise does nothing.
   */
  static void reduce() {
    try {
      Path thread = Files.readSymbolicLink(THREAD_SELF).getFileName();
      Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1");
    } catch (IOException | SecurityException unsupported) {
      LOG.debug("cannot reduce the timer slack: {}", unsupported.toString());
    }
  }
}
