package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.time.Duration;

/** Fills a node with keys. */
public final class KeyLoader {
  private static final long MAX_RUN_SECONDS = 4;
  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

  /** How many of the last keys to write again: the end of a wrk run cuts off some requests. */
  private static final long OVERLAP = 1_000;

  private KeyLoader() {}

  /**
   * Writes 64 bytes to one key after the other, until the leader has this many keys.
   *
   * @param quorum followers that must confirm each write
   * @throws CommandException when a write fails, a wrk run adds no key, or filling takes too long
   */
  public static void fill(Bench bench, NodeUrl leader, int quorum, long keys)
      throws CommandException {
    Wrk wrk = new Wrk(bench);
    long deadlineNanos = System.nanoTime() + FILL_TIMEOUT.toNanos();
    long runSeconds = 1;
    for (long stored = bench.keys(leader); stored < keys; ) {
      Duration length = Duration.ofSeconds(runSeconds);
      long first = Math.max(0, stored - OVERLAP);
      wrk.run(leader, length, Wrk.Script.FILL, quorum, first, keys - 1);
      long now = bench.keys(leader);
      if (now <= stored) {
        throw CommandException.failed("filling: " + leader + " stays at " + now + " keys");
      }
      if (now < keys && System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "filling: " + now + " of " + keys + " keys after " + FILL_TIMEOUT.toMinutes() + " min");
      }
      runSeconds = nextRunSeconds(keys - now, now - stored, runSeconds);
      stored = now;
    }
  }

  /** How long the remaining keys should take; a longer wrk run would only overwrite. */
  public static long nextRunSeconds(long remaining, long written, long seconds) {
    return Math.max(1, Math.min(MAX_RUN_SECONDS, remaining * seconds / written));
  }

  /** Waits until a number in a follower's status has reached its leader's. */
  public static void awaitStatus(Bench bench, NodeUrl follower, String field, long number)
      throws CommandException {
    String late =
        "filling: " + follower + " is not caught up after " + CATCH_UP_TIMEOUT.toSeconds() + " s";
    bench.await(() -> bench.statusNumber(follower, field) >= number, CATCH_UP_TIMEOUT, POLL, late);
  }
}
