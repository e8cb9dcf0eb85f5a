package io.quorate.it.support.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;
import io.quorate.client.http.Transport;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;

/**
 * A node that runs in a container, with an address of its own on one or more networks. Each start
 * creates a new container, under the same name and published at the same port. The new container
 * gets the previous one's volume, or an empty disk if the node has no volume.
 */
public final class ContainerNode implements NodeHandle {

  private static final int EXIT_LIMIT_SECONDS = 20;

  /** The engine's proxy accepts before the node does, so one probe must not take the whole wait. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(8);

  private static final Duration THREAD_DUMP_TIME = Duration.ofSeconds(2);

  private final ContainerEndpoint endpoint;
  private final Map<String, String> variables;
  private final long memoryBytes;
  private final Path log;

  /** Null if the node keeps no data. */
  private final @Nullable EngineVolume volume;

  private final AtomicInteger dataLosses = new AtomicInteger();

  private final List<Bind> shared = new ArrayList<>();

  /** The current or latest container. */
  private @Nullable GenericContainer<?> container;

  /**
   * Whether this node has written the log file. Otherwise the file may be left over from an earlier
   * run.
   */
  private boolean logCreated;

  /**
   * @param variables the node's variables, except its address
   * @param log receives the output of each container when the container is removed
   * @param volume shared by the node's successive containers
   */
  ContainerNode(
      ContainerEndpoint endpoint,
      Map<String, String> variables,
      long memoryBytes,
      Path log,
      @Nullable EngineVolume volume) {
    this.endpoint = endpoint;
    this.variables = Map.copyOf(variables);
    this.memoryBytes = memoryBytes;
    this.log = log;
    this.volume = volume;
  }

  /** Mounts a directory of this machine into the node's future containers. */
  public void share(Path directory, String mountPath) {
    shared.add(new Bind(directory.toAbsolutePath().toString(), new Volume(mountPath)));
  }

  @Override
  public void start() {
    destroy();
    if (volume == null) {
      dataLosses.incrementAndGet();
    }
    GenericContainer<?> next = endpoint.container();
    next.withEnv("TEST_DOOR", "true")
        .withEnv("EVENT_LOOPS", ClusterPlan.EVENT_LOOPS)
        .withEnv(Access.variables(Access.CONTAINER_DIR))
        .withEnv(variables)
        .withLabels(ContainerEngine.LABELS)
        .withCreateContainerCmdModifier(
            create -> {
              Hardening.apply(create, endpoint.port(), endpoint.hostPort(), memoryBytes);
              Hardening.mount(create, volume == null ? null : volume.name(), shared);
            });
    if (volume == null) {
      next.withEnv("DATA_DIR", "none");
    }
    container = next;
    ContainerEngine.create(
        () -> {
          next.start();
          return next;
        });
    awaitListening();
  }

  private void awaitListening() {
    try {
      Eventually.asserted(this::assertListening);
    } catch (ConditionTimeoutException silent) {
      ContainerEngine.client().killContainerCmd(containerId()).withSignal("QUIT").exec();
      LockSupport.parkNanos(THREAD_DUMP_TIME.toNanos());
      throw new AssertionError(
          name() + " did not start. Its log and threads:\n" + printed(), silent);
    }
  }

  private void assertListening() {
    if (!isRunning()) {
      throw new IllegalStateException(name() + " exited during startup:\n" + printed());
    }
    try {
      assertThat(client().withTimeout(PROBE_TIMEOUT).request("/livez").status()).isEqualTo(200);
    } catch (UncheckedIOException noResponse) {
      throw new AssertionError(Transport.reason(noResponse), noResponse);
    }
  }

  @Override
  public String name() {
    return endpoint.name();
  }

  @Override
  public String url() {
    return endpoint.url();
  }

  @Override
  public NodeClient client() {
    return new NodeClient(endpoint.clientUrl());
  }

  @Override
  public void kill() {
    ContainerEngine.client().killContainerCmd(containerId()).exec();
    awaitExit();
  }

  @Override
  public void terminate() {
    ContainerEngine.client().killContainerCmd(containerId()).withSignal("TERM").exec();
  }

  /** Stops the node like {@code docker stop}: SIGTERM, then SIGKILL after the timeout. */
  public void stop(int seconds) {
    ContainerEngine.client().stopContainerCmd(containerId()).withTimeout(seconds).exec();
  }

  @Override
  public int awaitExit() {
    return ContainerEngine.client()
        .waitContainerCmd(containerId())
        .exec(new WaitContainerResultCallback())
        .awaitStatusCode(EXIT_LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void pause() {
    ContainerEngine.client().pauseContainerCmd(containerId()).exec();
  }

  @Override
  public void resume() {
    ContainerEngine.client().unpauseContainerCmd(containerId()).exec();
  }

  @Override
  public void wipe() {
    destroy();
    dataLosses.incrementAndGet();
    Objects.requireNonNull(volume, "the node has no volume").wipe();
  }

  @Override
  public OptionalInt dataLosses() {
    return OptionalInt.of(dataLosses.get());
  }

  @Override
  public boolean isRunning() {
    return container != null && Boolean.TRUE.equals(inspect().getState().getRunning());
  }

  /** The engine's details of the current container. */
  public InspectContainerResponse inspect() {
    return ContainerEngine.client().inspectContainerCmd(containerId()).exec();
  }

  /** Runs a command in the container. */
  public ExecResult run(String... command) {
    try {
      return startedContainer().execInContainer(command);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while a command ran in " + name(), interrupted);
    }
  }

  /** The id of the current container. */
  public String containerId() {
    return startedContainer().getContainerId();
  }

  /**
   * Disconnects the node from this network. Its other networks and its published port keep working.
   */
  public void disconnect(EngineNetwork network) {
    network.disconnect(containerId());
  }

  /** Reconnects the node after {@link #disconnect}, at an address that the engine picks. */
  public void connect(EngineNetwork network) {
    network.connect(containerId(), name());
  }

  /** Reconnects the node after {@link #disconnect}, at this address. */
  public void connectAt(String address, EngineNetwork network) {
    network.connectAt(address, containerId(), name());
  }

  private GenericContainer<?> startedContainer() {
    if (container == null) {
      throw new IllegalStateException(name() + " was never started");
    }
    return container;
  }

  @Override
  public String printed() {
    try {
      String earlier = logCreated ? Files.readString(log, StandardCharsets.UTF_8) : "";
      return container == null ? earlier : earlier + container.getLogs();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void destroy() {
    GenericContainer<?> last = container;
    if (last == null) {
      return;
    }
    container = null;
    if (last.getContainerId() == null) {
      return;
    }
    try {
      Files.createDirectories(log.toAbsolutePath().getParent());
      Files.writeString(
          log,
          last.getLogs(),
          StandardCharsets.UTF_8,
          StandardOpenOption.CREATE,
          logCreated ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
      logCreated = true;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      ContainerEngine.removeContainer(last.getContainerId());
    }
  }
}
