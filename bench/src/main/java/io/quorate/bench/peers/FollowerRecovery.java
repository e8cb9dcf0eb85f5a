package io.quorate.bench.peers;

import io.quorate.bench.peers.Follower.Contents;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Times how long a killed follower takes to serve the last write of a {@link LargeLoad} again. A
 * follower that then has a wrong number of keys, or a wrong value in a sample, gives no figure.
 */
public final class FollowerRecovery {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(20);

  private final Bench bench;
  private final Contents expected;

  /**
   * @param expected follows from the load, so that no server is trusted
   */
  public FollowerRecovery(Bench bench, Contents expected) {
    this.bench = bench;
    this.expected = expected;
  }

  /** Kills the follower, and returns the seconds from its start with its own data. */
  public double restart(Follower follower) throws CommandException {
    follower.kill();
    return timeStart(follower);
  }

  /** Kills the follower, and returns the seconds from its start with an empty directory. */
  public double refill(Follower follower) throws CommandException {
    follower.kill();
    ScratchDirectory.delete(follower.directory());
    try {
      Files.createDirectory(follower.directory());
    } catch (IOException failed) {
      throw CommandException.failed("cannot create " + follower.directory() + ": " + failed);
    }
    return timeStart(follower);
  }

  /** Waits until the follower serves the last write, and returns its number of keys then. */
  public long awaitLastWrite(Follower follower) throws CommandException {
    return awaitRead(follower, List.of(LargeLoad.LAST_KEY), read -> !read.values().isEmpty())
        .keyCount();
  }

  private double timeStart(Follower follower) throws CommandException {
    long startNanos = System.nanoTime();
    follower.start();
    long keyCount = awaitLastWrite(follower);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (keyCount != expected.keyCount()) {
      throw CommandException.failed(
          follower.name() + " recovered " + keyCount + " of " + expected.keyCount() + " keys");
    }
    requireValues(follower);
    return seconds;
  }

  private void requireValues(Follower follower) throws CommandException {
    List<String> keys = List.copyOf(expected.values().keySet());
    Map<String, String> values = awaitRead(follower, keys, read -> true).values();
    for (Map.Entry<String, String> written : expected.values().entrySet()) {
      if (!written.getValue().equals(values.get(written.getKey()))) {
        throw CommandException.failed(
            follower.name() + " did not recover the last value of " + written.getKey());
      }
    }
  }

  private Contents awaitRead(Follower follower, List<String> keys, Predicate<Contents> awaited)
      throws CommandException {
    AtomicReference<Contents> accepted = new AtomicReference<>();
    bench.await(
        () -> {
          Contents read = follower.read(keys);
          if (read == null || !awaited.test(read)) {
            return false;
          }
          accepted.set(read);
          return true;
        },
        follower::exitMessage,
        TIMEOUT,
        POLL,
        follower.name() + " has not caught up after " + TIMEOUT.toMinutes() + " min");
    return Objects.requireNonNull(accepted.get());
  }
}
