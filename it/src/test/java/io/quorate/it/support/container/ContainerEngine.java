package io.quorate.it.support.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.ListVolumesResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.Network;
import io.quorate.it.support.client.Access;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;

/**
 * The container engine of this machine, as Testcontainers finds it, and what this run created
 * there.
 */
public final class ContainerEngine {

  public static final String LABEL = "io.quorate.it";

  /** Identifies this run, so that two runs on one engine do not remove each other's objects. */
  public static final String RUN =
      System.getProperty(
          "it.run", HexFormat.of().toHexDigits(new SplittableRandom().nextLong(), 12));

  /**
   * Whether the first pass leaves its images to the pass with TLS, which then removes them. Both
   * passes must run, with the same {@code it.run}.
   */
  static final boolean SHARES_IMAGE = Boolean.getBoolean("it.shareImage");

  /** The label in which Compose stores the name of its project. */
  public static final String COMPOSE_LABEL = "com.docker.compose.project";

  /** The Compose project of this run. */
  public static final String COMPOSE_PROJECT = "quorate-it-" + RUN;

  /** The tag of the images that this run has built through Compose. */
  public static final String COMPOSE_TAG = "it-" + RUN;

  /** The labels of everything that this run creates. */
  static final Map<String, String> LABELS = Map.of(LABEL, RUN);

  private static final ReentrantReadWriteLock SHUTDOWN_LOCK = new ReentrantReadWriteLock();
  private static final long SHUTDOWN_SECONDS = 10;
  private static final int CONNECT_MILLIS = 5_000;
  private static volatile boolean shuttingDown;

  /** Holder that probes for the engine on first use. */
  private static final class Probe {
    static final Optional<String> ABSENCE = probe();
  }

  private ContainerEngine() {}

  /** The reason why no engine is available, in one line; empty if one is. */
  static Optional<String> unavailableReason() {
    return Probe.ABSENCE;
  }

  private static Optional<String> probe() {
    String dockerHost = System.getenv("DOCKER_HOST");
    DockerClientFactory factory = DockerClientFactory.instance();
    Optional<String> responding = Optional.empty();
    try {
      if (isListening(dockerHost) && factory.isDockerAvailable()) {
        responding = Optional.of(host());
      }
    } catch (RuntimeException unusable) {
      return Optional.of("Testcontainers cannot use the engine: " + unusable.getMessage());
    }
    Optional<String> unavailable = unavailableReason(dockerHost, responding);
    if (unavailable.isEmpty()) {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(ContainerEngine::shutDown, "left-over-containers"));
    }
    return unavailable;
  }

  /**
   * Whether anything listens at a TCP address. If nothing does, Testcontainers falls back to
   * another engine, which can take minutes.
   */
  private static boolean isListening(@Nullable String dockerHost) {
    if (dockerHost == null || !dockerHost.startsWith("tcp://")) {
      return true;
    }
    URI address = URI.create(dockerHost);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), CONNECT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException unreachable) {
      return false;
    }
  }

  /**
   * The reason why no engine is available; empty if one is. If DOCKER_HOST is set, an engine at
   * another address is ignored.
   *
   * @param dockerHost DOCKER_HOST
   * @param responding the address at which an engine responds
   */
  static Optional<String> unavailableReason(
      @Nullable String dockerHost, Optional<String> responding) {
    boolean named = dockerHost != null && !dockerHost.isBlank();
    if (responding.isPresent() && (!named || responding.get().equals(dockerHost))) {
      return Optional.empty();
    }
    return Optional.of(
        "no container engine responds"
            + (named ? " at DOCKER_HOST=" + dockerHost : " and DOCKER_HOST is not set"));
  }

  public static DockerClient client() {
    return DockerClientFactory.instance().client();
  }

  /**
   * Creates an engine object labelled with {@link #LABELS}.
   *
   * @throws IllegalStateException once this JVM shuts down, even if a test still runs
   */
  static <T> T create(Supplier<T> factory) {
    SHUTDOWN_LOCK.readLock().lock();
    try {
      if (shuttingDown) {
        throw new IllegalStateException("the run was interrupted");
      }
      return factory.get();
    } finally {
      SHUTDOWN_LOCK.readLock().unlock();
    }
  }

  /** Stops further creation, and removes what was created. */
  private static void shutDown() {
    boolean idle = false;
    try {
      idle = SHUTDOWN_LOCK.writeLock().tryLock(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    shuttingDown = true;
    if (idle) {
      SHUTDOWN_LOCK.writeLock().unlock();
    }
    removeAllOfThisRun();
  }

  /** Removes every container, network, volume and image of this run that is still there. */
  private static void removeAllOfThisRun() {
    removeAll(LABEL, RUN);
    removeAll(COMPOSE_LABEL, COMPOSE_PROJECT);
    if (!SHARES_IMAGE || Access.isSecured()) {
      client().listImagesCmd().withLabelFilter(LABELS).exec().stream()
          .map(Image::getId)
          .forEach(ContainerEngine::removeImage);
    }
    removeComposeImages();
  }

  /** Removes every container, network and volume with this label. */
  public static void removeAll(String label, String value) {
    DockerClient client = client();
    client
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(Map.of(label, value))
        .exec()
        .stream()
        .map(Container::getId)
        .forEach(ContainerEngine::removeContainer);
    client.listNetworksCmd().withFilter("label", List.of(label + "=" + value)).exec().stream()
        .map(Network::getId)
        .forEach(ContainerEngine::removeNetwork);
    ListVolumesResponse volumes =
        client.listVolumesCmd().withFilter("label", List.of(label + "=" + value)).exec();
    if (volumes.getVolumes() != null) {
      volumes.getVolumes().forEach(volume -> EngineVolume.remove(volume.getName()));
    }
  }

  public static void removeComposeImages() {
    client().listImagesCmd().withReferenceFilter("quorate*:" + COMPOSE_TAG).exec().stream()
        .map(Image::getId)
        .forEach(ContainerEngine::removeImage);
  }

  /** The address of the engine, in the form of DOCKER_HOST. */
  public static String host() {
    return DockerClientFactory.instance().getTransportConfig().getDockerHost().toString();
  }

  static void removeContainer(String id) {
    try {
      client().removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
    } catch (NotFoundException | ConflictException goneOrGoing) {
      // Already removed.
    }
  }

  static void removeNetwork(String id) {
    try {
      client().removeNetworkCmd(id).exec();
    } catch (NotFoundException gone) {
      // Already removed.
    }
  }

  public static void removeImage(String id) {
    try {
      client().removeImageCmd(id).withForce(true).exec();
    } catch (NotFoundException goneWithAnother) {
      // Already removed.
    }
  }
}
