package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.grader.verdict.OutageCheck;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stops one follower, finds out which one that is, and starts it again. */
final class Outage {
  /** A node that does not respond for this long is down, or paused. */
  private static final Duration SILENCE = Duration.ofSeconds(3);

  private enum State {
    PLANNED,
    /** From before the stop command until the start command runs. */
    STOPPED,
    STARTED
  }

  private final RunningStore store;
  private final TargetFile.FollowerCommands commands;
  private State state = State.PLANNED;

  /** Null if this machine cannot read the follower that was stopped. */
  private @Nullable StoreNode follower;

  private long stoppedNanos;
  private long startedNanos;

  /** Whether the follower did not return. */
  private boolean lost;

  Outage(RunningStore store, TargetFile.FollowerCommands commands) {
    this.store = store;
    this.commands = commands;
  }

  void stop() throws TargetException {
    state = State.STOPPED;
    store.commands.runToEnd(commands.stop(), store.quorum());
    stoppedNanos = System.nanoTime();
    boolean allReachable = store.followers().size() == store.file.topology().followers();
    // A signal may take a moment to end the process.
    Deadline deadline = Deadline.after(store.followers().isEmpty() ? Duration.ZERO : SILENCE);
    List<StoreNode> silent;
    do {
      store.client.pause(StoreClient.POLL);
      silent = store.nodes().stream().filter(node -> !node.responds(SILENCE)).toList();
    } while (silent.isEmpty() && !deadline.hasPassed());
    if (silent.size() > 1 || silent.contains(store.leader())) {
      throw commands
          .stop()
          .failure("the command must stop one follower, but stopped " + StoreNode.names(silent));
    }
    if (silent.isEmpty() && allReachable) {
      throw commands.stop().failure("every follower still responds after the command");
    }
    follower = silent.isEmpty() ? null : silent.get(0);
  }

  /** A supervisor may restart the follower. Confirmations then say nothing about an outage. */
  void checkStillStopped() throws TargetException {
    if (state == State.STOPPED && follower != null && follower.responds(SILENCE)) {
      throw commands
          .stop()
          .failure(
              follower.name()
                  + " responds again before follower.start; let the command keep it stopped, or lower outage");
    }
  }

  /** Starts the follower if it is stopped, and waits until it responds. */
  void start() throws TargetException {
    if (state != State.STOPPED) {
      return;
    }
    state = State.STARTED;
    startedNanos = System.nanoTime();
    if (!store.commands.restore(commands.start(), store.quorum())) {
      // A command that was killed because the sweep has stopped is no verdict.
      store.client.pause(Duration.ZERO);
      lost = true;
      throw commands.start().failure("the follower could not be started again");
    }
    if (follower != null && !follower.awaitResponse(Deadline.after(store.file.startup))) {
      lost = true;
      throw commands.start().failure(follower.name() + " does not respond after the command");
    }
  }

  /** Starts the follower after a failure or Ctrl-C, without waiting for it. */
  void restore() {
    if (state == State.STOPPED) {
      state = State.STARTED;
      store.commands.restore(commands.start(), store.quorum());
    }
  }

  boolean isLost() {
    return lost;
  }

  /** Whether the start command had not yet begun at that moment. */
  boolean wasStoppedAt(long nanos) {
    return state == State.STOPPED || nanos - startedNanos < 0;
  }

  long stoppedNanos() {
    return stoppedNanos;
  }

  /** For how long the follower has been down, or was. */
  long nanos() {
    return (state == State.STOPPED ? System.nanoTime() : startedNanos) - stoppedNanos;
  }

  @Nullable StoreNode follower() {
    return follower;
  }

  String name() {
    return follower == null ? OutageCheck.UNSEEN : follower.name();
  }

  /** The nodes that can be read, without the stopped follower. */
  List<StoreNode> others() {
    return store.nodes().stream().filter(node -> !node.equals(follower)).toList();
  }

  /** Shows the stop in the timeline of a key. */
  void mark(History history, String key) {
    history.log.stopped(key, name(), stoppedNanos);
  }
}
