package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import io.quorate.it.support.container.ContainerNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Observes a node through the engine and the kernel: whether it runs, and how much memory and disk
 * it uses. The test kills nodes only through this class, so any other exit is a violation.
 */
final class NodeMonitor {

  /** The minimum of "Size a cluster" in docs/operate/deploy.md. */
  static final long MEMORY_BYTES = 384L << 20;

  /** By default, the store gets half of the heap, which gets 55 % of the memory. */
  private static final long MAX_STORE_BYTES = MEMORY_BYTES * 55 / 100 / 2;

  /** The bound of "Disk use" in docs/internals/log.md. */
  static final long MAX_DISK_BYTES = 4 * MAX_STORE_BYTES + (1L << 30);

  /** Prints lines of a name and a size in KiB. */
  private static final String MEASURE =
      "grep -E '^(VmHWM|RssAnon):' /proc/1/status; echo disk: $(du -sk \"$DATA_DIR\")";

  private final ContainerNode node;

  /** By kind, so that a lasting violation is reported once. */
  private final Map<String, String> violations = new ConcurrentHashMap<>();

  /** In bytes, by the names that {@link #MEASURE} prints. */
  private final Map<String, Long> peaks = new ConcurrentHashMap<>();

  private boolean killedByTest;

  NodeMonitor(ContainerNode node) {
    this.node = node;
  }

  ContainerNode node() {
    return node;
  }

  void assertMemoryLimit() {
    assertThat(node.inspect().getHostConfig().getMemory()).isEqualTo(MEMORY_BYTES);
  }

  /** Kills the node, unless it has exited by itself. */
  synchronized void kill() {
    if (checkRunning()) {
      node.kill();
      killedByTest = true;
    }
  }

  /** Starts the node if the test has killed it. */
  synchronized void restart() {
    if (killedByTest && !Thread.currentThread().isInterrupted()) {
      try {
        node.start();
      } finally {
        killedByTest = false;
      }
      sample();
    }
  }

  /** Returns once no other thread is starting the node. */
  synchronized void awaitPendingStart() {}

  /** Whether the node runs. Records a violation if it has exited by itself. */
  synchronized boolean checkRunning() {
    if (killedByTest) {
      return false;
    }
    InspectContainerResponse.ContainerState state = node.inspect().getState();
    if (Boolean.TRUE.equals(state.getRunning())) {
      return true;
    }
    violations.computeIfAbsent("exit", kind -> describeExit(state));
    return false;
  }

  private String describeExit(InspectContainerResponse.ContainerState state) {
    String cause =
        Boolean.TRUE.equals(state.getOOMKilled())
            ? "the kernel's OOM killer"
            : "last line: " + node.printed().lines().reduce("", (earlier, later) -> later);
    return node.name()
        + " exited by itself with status "
        + state.getExitCodeLong()
        + " ("
        + cause
        + ")";
  }

  synchronized void sample() {
    if (!checkRunning()) {
      return;
    }
    try {
      node.run("sh", "-c", MEASURE).getStdout().lines().forEach(this::recordPeak);
    } catch (DockerException | IllegalStateException failed) {
      // The node may be exiting, which the next sample reports.
      System.out.println("cannot measure " + node.name() + ": " + failed.getMessage());
    }
    if (peaks.getOrDefault("disk:", 0L) > MAX_DISK_BYTES) {
      violations.put(
          "disk",
          node.name()
              + " used "
              + mebibytes("disk:")
              + " MiB of disk, more than "
              + (MAX_DISK_BYTES >> 20));
    }
  }

  private void recordPeak(String line) {
    String[] words = line.split("\\s+", -1);
    if (words.length > 1 && words[1].matches("[0-9]+")) {
      peaks.merge(words[0], Long.parseLong(words[1]) << 10, Math::max);
    }
  }

  List<String> violations() {
    return List.copyOf(violations.values());
  }

  /**
   * The peaks of all samples. Resident memory includes mapped files, which the kernel can evict.
   */
  String peaks() {
    return String.format(
        Locale.ROOT,
        "peaks of %s: %d MiB resident, %d MiB anonymous, %d MiB of disk",
        node.name(),
        mebibytes("VmHWM:"),
        mebibytes("RssAnon:"),
        mebibytes("disk:"));
  }

  private long mebibytes(String name) {
    return peaks.getOrDefault(name, 0L) >> 20;
  }
}
