package io.quorate.cli.job;

import io.quorate.cli.job.SignalRelay.Signal;
import io.quorate.command.process.Launcher;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A command that runs under a lease, with this process's terminal, environment and signals. */
public final class Job implements AutoCloseable {
  /** How a job has ended. */
  public sealed interface Outcome {}

  /** The command has exited within the lease. */
  public record Exited(int status) implements Outcome {}

  /** The lease has ended first. Unless {@code complete}, some processes may have survived. */
  public record Stopped(boolean complete) implements Outcome {}

  /** A lease ends a tenth of the time to live early. Half of that is for the job's own cleanup. */
  private static final int GRACE_DIVISOR = 20;

  private static final long POLL_MILLIS = 50;

  /** A process that a signal has ended has this status plus the signal's number. */
  private static final int SIGNALLED = 128;

  private static final int MAX_SIGNAL = 64;

  private final List<String> command = new ArrayList<>();
  private final NavigableSet<Signal> pending = new ConcurrentSkipListSet<>();
  private final Set<Signal> stopRequests = EnumSet.noneOf(Signal.class);
  private final Duration ttl;
  private final boolean tagged;
  private final ProcessTree tree;
  private final Watchdog watchdog;
  private final SignalRelay relay;

  /** Prepares the job. The watchdog starts in the background, while the caller takes the lease. */
  public Job(List<String> arguments, Duration ttl) throws IOException, InterruptedException {
    this.ttl = ttl;
    String tag = ProcessTree.newTag();
    watchdog = new Watchdog(tag, ttl.dividedBy(GRACE_DIVISOR));
    arguments.forEach(argument -> command.add(CallerContext.resolveDescriptor(argument)));
    // A wrapper's failure to start the program would look like the program's own status.
    tagged = Programs.exists(command.get(0)) && command.addAll(0, ProcessTree.tagger(tag));
    if (tagged && Runtime.version().feature() < 20) {
      // These JVMs leave SIGQUIT blocked in their children.
      command.addAll(0, Programs.wrapper("env", "--default-signal=QUIT"));
    }
    tree = new ProcessTree(tag);
    relay = new SignalRelay();
  }

  /**
   * Runs the job once, and returns when nothing runs any more that the lease has to cover. A
   * command that exits by itself may leave daemons behind; one that is stopped may not.
   *
   * @param variables additions to the environment
   * @param lease the remaining time, which is zero once the lease has ended
   */
  public Outcome run(Map<String, String> variables, Supplier<Duration> lease)
      throws IOException, InterruptedException {
    SignalRelay.intercept(pending::add);
    ProcessBuilder builder = Launcher.builder(command).inheritIO();
    CallerContext.restore(builder.environment());
    builder.environment().putAll(variables);
    watchdog.awaitReady();
    if (!renew(0, lease.get())) {
      return new Stopped(true);
    }
    Process process = builder.start();
    tree.add(process.toHandle());
    try {
      while (supervise(process, lease)) {
        if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
          return supervise(process, lease) ? finish(process, lease) : stop();
        }
      }
      return stop();
    } catch (Throwable failure) {
      stop();
      throw failure;
    }
  }

  /** Forwards a pending signal, and returns whether the job may continue. */
  private boolean supervise(Process process, Supplier<Duration> lease)
      throws IOException, InterruptedException {
    Signal signal = pending.pollFirst();
    if (signal == Signal.INT || signal == Signal.TERM) {
      // A shell would wait for its current command, so requests to stop go to every process.
      stopRequests.add(signal);
      relay.forward(signal, tree.scan());
    } else if (signal != null && process.isAlive()) {
      relay.forward(signal, List.of(process.toHandle()));
    }
    tree.track();
    return renew(process.pid(), lease.get());
  }

  private boolean renew(long pid, Duration remaining) throws IOException {
    watchdog.send(pid, remaining);
    return !remaining.isZero() && !watchdog.hasFired();
  }

  /** Gives what a signalled command has left behind one time to live to stop, under the lease. */
  private Outcome finish(Process process, Supplier<Duration> lease)
      throws IOException, InterruptedException {
    int status = process.exitValue();
    if (!stopRequests.isEmpty() || (status > SIGNALLED && status <= SIGNALLED + MAX_SIGNAL)) {
      if (!stopRequests.contains(Signal.TERM)) {
        tree.terminate();
      }
      long deadlineNanos = System.nanoTime() + ttl.toNanos();
      while (tree.isRunning() && System.nanoTime() - deadlineNanos < 0) {
        if (!supervise(process, lease)) {
          return stop();
        }
        Thread.sleep(POLL_MILLIS);
      }
      tree.killAt(System.nanoTime());
    }
    return new Exited(status);
  }

  /** SIGTERM is left to the watchdog, unless that has died, so that the job gets only one. */
  private Outcome stop() throws InterruptedException {
    long deadlineNanos = System.nanoTime() + ttl.dividedBy(GRACE_DIVISOR).toNanos();
    List<ProcessHandle> running = tree.scan();
    if (!watchdog.send(0, Duration.ZERO)) {
      running.forEach(ProcessHandle::destroy);
    }
    return new Stopped(tree.killAt(deadlineNanos) && tagged);
  }

  @Override
  public void close() {
    relay.close();
    watchdog.close();
  }
}
