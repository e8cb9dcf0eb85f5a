package io.quorate.it.support.container;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.concurrent.atomic.AtomicInteger;

/** A volume of the engine, which outlives the containers of one node. */
public final class EngineVolume {

  private static final AtomicInteger NUMBER = new AtomicInteger();

  /** The only directory of the image in which a node may write. */
  static final String MOUNT_PATH = "/var/lib/quorate";

  private final String name;

  private EngineVolume(String name) {
    this.name = name;
  }

  public static EngineVolume createNew() {
    EngineVolume volume =
        new EngineVolume("quorate-it-" + ContainerEngine.RUN + "-" + NUMBER.incrementAndGet());
    volume.create();
    return volume;
  }

  private void create() {
    ContainerEngine.create(
        () ->
            ContainerEngine.client()
                .createVolumeCmd()
                .withName(name)
                .withLabels(ContainerEngine.LABELS)
                .exec());
  }

  String name() {
    return name;
  }

  /** Recreates the volume empty. No container may be using it. */
  void wipe() {
    ContainerEngine.client().removeVolumeCmd(name).exec();
    create();
  }

  /** Removes the volume. No container may be using it. */
  public void remove() {
    remove(name);
  }

  static void remove(String name) {
    try {
      ContainerEngine.client().removeVolumeCmd(name).exec();
    } catch (NotFoundException | ConflictException goneOrStillUsed) {
      // Already removed, or still in use. .ci/leftovers reports the latter.
    }
  }
}
