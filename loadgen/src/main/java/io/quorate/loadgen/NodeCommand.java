package io.quorate.loadgen;

import io.quorate.command.Resources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command that starts a node from the jar that this code runs from. */
public final class NodeCommand {
  /**
   * Main class of a node, by name only: the load generator does not depend on the server's code.
   */
  public static final String NODE_MAIN = "io.quorate.node.Main";

  /** Main class of several nodes in one JVM, also by name only. */
  private static final String SHARED_PROCESS_MAIN = "io.quorate.node.SharedProcessMain";

  /** The resource with the JVM options of every node, also referenced by name only. */
  private static final String OPTIONS = "/io/quorate/node/java.options";

  /** The property in which the launcher passes the JVM option that uses its class cache. */
  private static final String CLASS_CACHE = "quorate.classCache";

  /** The maximum heap of a node that shares its machine with the others. */
  private static final int NODE_HEAP_MIB = 512;

  /**
   * Six nodes share a machine, so they get a small heap and no GC threads that compete for CPUs.
   */
  private static final List<String> SMALL_HEAP =
      List.of("-XX:+UseSerialGC", "-Xmx" + NODE_HEAP_MIB + "m");

  /**
   * The nodes' histories grow during a sweep. A heap that had to grow with them would pause all
   * nodes for up to 10 ms to mark it, which is longer than most blocks.
   */
  private static final String SHARED_INITIAL_HEAP = "-Xms512m";

  private NodeCommand() {}

  /** The command that runs {@code mainClass} with our own class path and Java. */
  public static List<String> of(String mainClass) {
    return withHeap(mainClass, SMALL_HEAP);
  }

  /**
   * As {@link #of}.
   *
   * @param heap Java options for the heap. Java selects the collector, as for a node on its own
   *     machine
   */
  public static List<String> withHeap(String mainClass, List<String> heap) {
    return of(mainClass, System.getProperty(CLASS_CACHE, ""), heap);
  }

  /** The command that runs this many nodes in one JVM, with the heap that they would have apart. */
  static List<String> ofSharedProcess(int nodes) {
    return withHeap(
        SHARED_PROCESS_MAIN, List.of(SHARED_INITIAL_HEAP, "-Xmx" + nodes * NODE_HEAP_MIB + "m"));
  }

  static List<String> of(String mainClass, String classCache, List<String> heap) {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    command.addAll(options(heap));
    if (!classCache.isEmpty()) {
      command.add(classCache);
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    return command;
  }

  /** The Java options of every node, followed by those for its heap. */
  public static List<String> options(List<String> heap) {
    Stream<String> lines = Resources.text(NodeCommand.class, OPTIONS).lines().map(String::strip);
    Stream<String> common = lines.filter(line -> !line.isEmpty() && !line.startsWith("#"));
    return Stream.concat(common, heap.stream()).toList();
  }
}
