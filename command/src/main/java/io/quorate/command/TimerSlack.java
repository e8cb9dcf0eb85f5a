package io.quorate.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lowers the timer slack of a thread. The kernel may wake a thread late by its slack, 50 µs by
 * default, to wake several together; an injected delay or an open loop would be that much too late.
 * A thread may lower its own slack without privileges; see proc(5), {@code
 * /proc/pid/timerslack_ns}, where pid is that of the thread.
 */
public final class TimerSlack {
  private static final Path THREAD_SELF = Path.of("/proc/thread-self");

  private TimerSlack() {}

  /** Lowers the calling thread's slack to 1 ns if the kernel allows it. */
  public static void reduce() {
    try {
      Path thread = Files.readSymbolicLink(THREAD_SELF).getFileName();
      Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1");
    } catch (IOException | SecurityException notOffered) {
      // The measured lateness shows what it costs.
    }
  }
}
