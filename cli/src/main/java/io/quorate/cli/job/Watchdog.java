package io.quorate.cli.job;

import io.quorate.client.http.Threads;
import io.quorate.command.process.Launcher;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/**
 * A small second JVM that stops the job when the lease ends, even if the supervising JVM has been
 * killed or suspended.
 *
 * <p>Its input is a stream of heartbeats, each two big-endian longs. The end of the input ends the
 * lease. It writes a zero byte when it is ready, and another before it stops the job.
 */
public final class Watchdog implements AutoCloseable {
  /** The job's process ID, or 0 before it has started, and what remains of the lease. */
  private record Heartbeat(long pid, long remainingNanos) {}

  private final Process process;

  /** Starts the watchdog, which must not be used before {@link #awaitReady}. */
  Watchdog(String tag, Duration grace) throws IOException, InterruptedException {
    // In its own session, the watchdog outlives a SIGKILL to the process group.
    List<String> command = new ArrayList<>(Programs.wrapper("setsid"));
    if (command.isEmpty()) {
      command.addAll(
          Programs.wrapper("/bin/sh", "-c", "trap '' TSTP TTIN TTOU; exec \"$@\"", "sh"));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx64m", "-Xmn2m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-XX:-UsePerfData", "-Xlog:disable", "-XX:+DisplayVMOutputToStderr"));
    String classCache = System.getProperty("quorate.classCache", "");
    if (!classCache.isEmpty()) {
      command.add(classCache);
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(
        List.of(Watchdog.class.getName(), tag, Long.toString(TimeUnit.NANOSECONDS.convert(grace))));
    ProcessBuilder builder = Launcher.builder(command);
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  void awaitReady() throws IOException {
    if (process.getInputStream().read() != 0) {
      throw new IOException("the watchdog cannot start; check the limits on memory and processes");
    }
  }

  /** Sends a heartbeat, and returns whether the watchdog was still running. */
  boolean send(long pid, Duration remaining) {
    try {
      DataOutputStream output = new DataOutputStream(process.getOutputStream());
      output.writeLong(pid);
      output.writeLong(remaining.toNanos());
      output.flush();
      return true;
    } catch (IOException exited) {
      return false;
    }
  }

  boolean hasFired() throws IOException {
    return process.getInputStream().available() > 0;
  }

  /** Ends the watchdog, and leaves the job alone. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** Loads the watchdog's classes for a class cache. Standard input must be empty. */
  public static void rehearse() throws InterruptedException {
    main(new String[] {ProcessTree.newTag(), "0"});
  }

  /** The arguments are the job's tag, and the nanoseconds from SIGTERM to SIGKILL. */
  public static void main(String[] arguments) throws InterruptedException {
    SignalRelay.intercept(ignored -> {});
    ProcessTree tree = new ProcessTree(arguments[0]);
    BlockingQueue<Heartbeat> input = new SynchronousQueue<>();
    Threads.daemon("input", () -> readInto(input)).start();
    tree.scan(); // The first scan loads classes, which is too slow for the grace period.
    report();
    long pid = 0;
    Heartbeat heartbeat = input.take();
    while (heartbeat != null && heartbeat.remainingNanos() > 0) {
      long endNanos = System.nanoTime() + heartbeat.remainingNanos();
      if (heartbeat.pid() != pid) {
        pid = heartbeat.pid();
        ProcessHandle.of(pid).ifPresent(tree::add);
      }
      tree.track();
      heartbeat = input.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
    long deadlineNanos = System.nanoTime() + Long.parseLong(arguments[1]);
    report();
    tree.terminate();
    tree.killAt(deadlineNanos);
  }

  private static void report() {
    System.out.write(0);
    System.out.flush();
  }

  private static void readInto(BlockingQueue<Heartbeat> queue) {
    DataInputStream input = new DataInputStream(System.in);
    try {
      while (true) {
        try {
          queue.put(new Heartbeat(input.readLong(), input.readLong()));
        } catch (IOException ended) {
          queue.put(new Heartbeat(0, 0));
          return;
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
