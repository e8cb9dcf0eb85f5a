package io.quorate.it.support.process;

import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.command.process.Launcher;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.ClassCache;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.Unchecked;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A {@link NodeProcess} of the packaged jar, with the settings and faults of tests. */
public final class ProcessNode implements NodeHandle {

  /** A node that has this variable gets its options instead of those for a fast start. */
  public static final String OWN_JVM_OPTIONS = "JDK_JAVA_OPTIONS";

  private static final Duration EXIT_LIMIT = Duration.ofSeconds(20);

  private final String name;
  private final Map<String, String> variables;
  private final int heapMegabytes;
  private final Path log;

  /** Null if the node has no disk. */
  private final @Nullable DiskDirectory disk;

  private final AtomicInteger dataLosses = new AtomicInteger();

  /**
   * Whether the test has had the disk in its hands, and so may have changed it before any start.
   */
  private boolean diskExposed;

  /** The jar for its next start. */
  private Path jar = Jars.SERVER;

  /** Null until the first start. */
  private @Nullable NodeProcess process;

  private String url = Access.scheme() + "127.0.0.1:" + LoopbackPort.next();

  /**
   * @param variables the node's variables, except its address; the port is stable across restarts
   * @param log receives the output of the node's successive processes
   * @param disk shared by the node's successive processes
   */
  public ProcessNode(
      String name,
      Map<String, String> variables,
      int heapMegabytes,
      Path log,
      @Nullable DiskDirectory disk) {
    this.name = name;
    this.variables = new LinkedHashMap<>(variables);
    this.heapMegabytes = heapMegabytes;
    this.log = log;
    this.disk = disk;
  }

  /** Selects the jar for subsequent starts. */
  public void runFrom(Path newJar) {
    jar = newJar;
  }

  /** Adds or changes variables for subsequent starts. */
  public void setVariables(Map<String, String> changed) {
    variables.putAll(changed);
  }

  @Override
  public void start() {
    spawn();
    awaitListening();
  }

  /** Starts the process, on the node's fixed port, and does not wait. */
  public void spawn() {
    if (disk == null || diskExposed) {
      dataLosses.incrementAndGet();
    }
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("PORT", url.substring(url.lastIndexOf(':') + 1));
    settings.put("TEST_DOOR", "true");
    settings.put("EVENT_LOOPS", ClusterPlan.EVENT_LOOPS);
    settings.putAll(Access.variables(Access.HOST_DIR.toString()));
    settings.putAll(variables);
    if (disk != null) {
      settings.put("DATA_DIR", disk.path().toString());
    }
    List<String> command = new ArrayList<>(List.of(Jars.java(), "-Xmx" + heapMegabytes + "m"));
    if (!variables.containsKey(OWN_JVM_OPTIONS)) {
      command.addAll(ClassCache.options(jar));
    }
    command.addAll(List.of("-jar", jar.toString()));
    Unchecked.run(() -> Files.createDirectories(log.toAbsolutePath().getParent()));
    try {
      if (process == null) {
        process = NodeProcess.start(name, command, settings, log);
      } else {
        process.restart(command, settings);
      }
    } catch (CommandException failed) {
      throw new AssertionError(failed);
    }
    Command.killAtExit(startedProcess());
  }

  public void awaitListening() {
    try {
      url = started().awaitListening(Eventually.LIMIT, new StopSignal()).toString();
    } catch (CommandException failed) {
      throw new AssertionError(failed.getMessage() + "\n" + printed(), failed);
    }
  }

  /** What the current or latest process has printed. */
  public String printedSinceStart() {
    return started().output();
  }

  @Override
  public String printed() {
    return Unchecked.get(
        () -> Files.exists(log) ? Files.readString(log, StandardCharsets.UTF_8) : "");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String url() {
    return url;
  }

  @Override
  public NodeClient client() {
    return new NodeClient(url());
  }

  @Override
  public void kill() {
    startedProcess().destroyForcibly();
    awaitExit();
  }

  /** Sends only the signal: {@link Process#destroy} would close standard input as well. */
  @Override
  public void terminate() {
    ProcessSignals.send("TERM", startedProcess());
  }

  /** Closes the node's standard input. */
  public void closeStandardInput() {
    Unchecked.run(() -> startedProcess().getOutputStream().close());
  }

  @Override
  public int awaitExit() {
    if (!Launcher.awaitExit(startedProcess(), EXIT_LIMIT)) {
      throw new AssertionError(name + " has not exited after " + EXIT_LIMIT.toSeconds() + " s");
    }
    return startedProcess().exitValue();
  }

  @Override
  public void pause() {
    ProcessSignals.stop(name, startedProcess());
  }

  @Override
  public void resume() {
    ProcessSignals.send("CONT", startedProcess());
  }

  private Process startedProcess() {
    return started().process();
  }

  private NodeProcess started() {
    if (process == null) {
      throw new IllegalStateException(name + " was never started");
    }
    return process;
  }

  @Override
  public void wipe() {
    dataLosses.incrementAndGet();
    requireDisk().wipe();
  }

  @Override
  public OptionalInt dataLosses() {
    return OptionalInt.of(dataLosses.get());
  }

  public boolean hasDisk() {
    return disk != null;
  }

  /** The node's disk, which its successive processes share. */
  public DiskDirectory disk() {
    diskExposed = true;
    return requireDisk();
  }

  private DiskDirectory requireDisk() {
    if (disk == null) {
      throw new IllegalStateException(name + " has no disk");
    }
    return disk;
  }

  /** The id of the current process. */
  public long processId() {
    return startedProcess().pid();
  }

  @Override
  public boolean isRunning() {
    return process != null && process.process().isAlive();
  }

  @Override
  public void destroy() {
    if (process != null) {
      kill();
    }
  }
}
