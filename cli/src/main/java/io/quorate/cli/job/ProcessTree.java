package io.quorate.cli.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The processes of a job. Not thread-safe.
 *
 * <p>An orphan cannot be found through its parent, and a process group of its own would cost the
 * job its terminal. So on Linux the job is tagged with a random soft RLIMIT_LOCKS. The kernel
 * ignores that limit, and every descendant inherits it, even a daemon that leaves its session,
 * clears its environment and closes its descriptors. Elsewhere, an orphan is known only if {@link
 * #track} ran while its parent was alive.
 */
final class ProcessTree {
  /** Tags have 19 digits, unlike any limit that an administrator would set. */
  private static final long MIN_TAG = 1_000_000_000_000_000_000L;

  private static final Pattern TAG = Pattern.compile("Max file locks +([0-9]{19}) ");
  private static final Pattern ZOMBIE = Pattern.compile("(?s)\nState:\t(Z).*\nThreads:\t1\n");
  private static final Pattern GROUP = Pattern.compile("(?s).*\\) . [0-9]+ ([0-9]+)");
  private static final long POLL_MILLIS = 10;
  private static final long TRACK_NANOS = Duration.ofMillis(500).toNanos();

  /** The job's tag, and those of jobs nested in it. */
  private final Set<String> tags = new HashSet<>();

  private final Set<ProcessHandle> members = new LinkedHashSet<>();
  private long trackedNanos = System.nanoTime();

  ProcessTree(String tag) {
    tags.add(tag);
  }

  static String newTag() {
    return Long.toString(ThreadLocalRandom.current().nextLong(MIN_TAG, Long.MAX_VALUE));
  }

  /** The wrapper that tags a command: util-linux's, else BusyBox's, else none. */
  static List<String> tagger(String tag) throws InterruptedException {
    List<String> prlimit = Programs.wrapper("prlimit", "--locks=" + tag + ":", "--");
    return prlimit.isEmpty() && Files.exists(Path.of("/proc/self/limits"))
        ? Programs.wrapper("/bin/sh", "-c", "ulimit -Sx " + tag + " && exec \"$@\"", "sh")
        : prlimit;
  }

  /** Whether the process is in this JVM's process group, which is assumed without /proc. */
  static boolean isInOwnGroup(ProcessHandle process) {
    return read(process, "stat", GROUP).equals(read(ProcessHandle.current(), "stat", GROUP));
  }

  void add(ProcessHandle process) {
    members.add(process);
  }

  /** Records the descendants of a job without a tag, unless that was done recently. */
  void track() {
    if (System.nanoTime() - trackedNanos > TRACK_NANOS) {
      if (!isTagged()) {
        addDescendants();
      }
      trackedNanos = System.nanoTime();
    }
  }

  /** Finds all of the job's running processes. */
  List<ProcessHandle> scan() {
    addDescendants();
    members.forEach(member -> tags.add(tagOf(member)));
    // Until the wrapper has run, a nested job still has the tag of the job around it.
    tags.removeAll(List.of("", tagOf(ProcessHandle.current())));
    ProcessHandle.allProcesses().filter(any -> tags.contains(tagOf(any))).forEach(members::add);
    return members.stream().filter(ProcessTree::isRunning).toList();
  }

  boolean isRunning() {
    return members.stream().anyMatch(ProcessTree::isRunning) || !scan().isEmpty();
  }

  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && read(process, "status", ZOMBIE).isEmpty();
  }

  /** Sends SIGTERM to every process. */
  void terminate() {
    scan().forEach(ProcessHandle::destroy);
  }

  /** Sends SIGKILL to whatever still runs at the deadline. Returns whether that was permitted. */
  boolean killAt(long deadlineNanos) throws InterruptedException {
    while (System.nanoTime() - deadlineNanos < 0 && isRunning()) {
      Thread.sleep(POLL_MILLIS);
    }
    if (isTagged()) {
      members.forEach(ProcessHandle::destroyForcibly); // A scan takes time, and finds the orphans.
    }
    Set<ProcessHandle> seen = new HashSet<>();
    boolean permitted = true;
    boolean again;
    do { // A process can fork between a scan and its death.
      again = false;
      for (ProcessHandle member : scan()) {
        boolean killed = member.destroyForcibly() || !isRunning(member);
        permitted &= killed;
        again |= killed && seen.add(member);
      }
    } while (again);
    return permitted;
  }

  /** Lists the system's processes once; {@code descendants()} would do so for every orphan. */
  private void addDescendants() {
    members.removeIf(member -> !member.isAlive());
    Map<Optional<ProcessHandle>, List<ProcessHandle>> children =
        ProcessHandle.allProcesses().collect(Collectors.groupingBy(ProcessHandle::parent));
    Queue<ProcessHandle> parents = new ArrayDeque<>(members);
    while (!parents.isEmpty()) {
      children.getOrDefault(Optional.of(parents.remove()), List.of()).stream()
          .filter(members::add)
          .forEach(parents::add);
    }
  }

  private boolean isTagged() {
    return members.stream().map(ProcessTree::tagOf).anyMatch(tags::contains);
  }

  private static String tagOf(ProcessHandle process) {
    return read(process, "limits", TAG);
  }

  /** A field of a file in /proc; empty if either is missing. */
  private static String read(ProcessHandle process, String file, Pattern field) {
    try {
      Path path = Path.of("/proc", Long.toString(process.pid()), file);
      Matcher match = field.matcher(Files.readString(path, StandardCharsets.ISO_8859_1));
      return match.find() ? match.group(1) : "";
    } catch (IOException missing) {
      return "";
    }
  }
}
