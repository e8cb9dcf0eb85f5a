package io.quorate.it.strain;

import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.process.PreloadedLibrary;
import io.quorate.it.support.util.Unchecked;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Degrades the disks and links of nodes, through the files that throttle.c describes. */
final class Throttles {

  private static final String MOUNT_PATH = "/throttle";

  /** The value of {@code LD_PRELOAD} in a container. */
  static final String LIBRARY = MOUNT_PATH + "/throttle.so";

  private final Path directory;
  private final Set<Path> limits = ConcurrentHashMap.newKeySet();

  Throttles(Path directory) {
    this.directory = directory;
    Unchecked.run(() -> Files.createDirectories(directory));
    // A node runs as another user.
    permit(directory, "rwxrwxrwx");
    permit(PreloadedLibrary.build("throttle", directory), "rwxr-xr-x");
  }

  /** Must precede the node's first start. */
  void attach(ContainerNode node) {
    node.share(directory, MOUNT_PATH);
  }

  /** Returns the plan for processes that can be degraded. */
  ClusterPlan attach(ClusterPlan plan) {
    return plan.everywhere("LD_PRELOAD", directory.resolve("throttle.so").toString())
        .everywhere("THROTTLE_DIR", directory.toString());
  }

  /** Delays each fsync of the node. Returns whether one has been delayed since. */
  BooleanSupplier slowDisk(NodeAddress node, int millis) {
    return set("disk", node, millis);
  }

  /** Limits the bandwidth of the node's disk. Returns whether a write has been delayed since. */
  BooleanSupplier limitDiskBandwidth(NodeAddress node, int bytesPerSecond) {
    return set("write", node, bytesPerSecond);
  }

  /** Blocks each fsync of the node. Returns whether one has been blocked since. */
  BooleanSupplier hangDisk(NodeAddress node) {
    return set("hang", node, 1);
  }

  /** Delays each fsync of a snapshot. Returns whether the node has begun such an fsync since. */
  BooleanSupplier slowSnapshots(NodeAddress node, int millis) {
    return set("snapshot", node, millis);
  }

  /** Sets the free space that the node sees. Returns whether the node has queried it since. */
  BooleanSupplier limitFreeSpace(NodeAddress node, int mebibytes) {
    return set("space", node, mebibytes);
  }

  /**
   * Limits each connection between this node and another. Returns whether data has queued up behind
   * the limit since.
   */
  BooleanSupplier narrowLinks(NodeAddress node, int bytesPerSecond) {
    return set("link", node, bytesPerSecond);
  }

  private BooleanSupplier set(String kind, NodeAddress node, int value) {
    Path limit = directory.resolve(kind + "-" + URI.create(node.url()).getPort());
    Path reached = Path.of(limit + ".reached");
    Path next = Path.of(limit + ".next");
    Unchecked.run(() -> Files.deleteIfExists(reached));
    Unchecked.run(() -> Files.writeString(next, Integer.toString(value)));
    permit(next, "rw-r--r--");
    Unchecked.run(() -> Files.move(next, limit, StandardCopyOption.ATOMIC_MOVE));
    limits.add(limit);
    return () -> Files.exists(reached);
  }

  void liftAll() {
    limits.forEach(limit -> Unchecked.run(() -> Files.deleteIfExists(limit)));
  }

  private static void permit(Path path, String permissions) {
    Unchecked.run(
        () -> Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions)));
  }
}
