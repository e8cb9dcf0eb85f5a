package io.quorate.node;

import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.directory.ClusterFile;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the default data folder, which depends on the working directory, from becoming a second
 * copy of a member. The leader would fill that copy. Back on its first folder, the member would
 * then vote without the writes that it has acknowledged in between, and a confirmed write could be
 * lost.
 *
 * <p>The cluster cannot tell such a start from the loss of a disk, so each member notes its folder
 * on its own machine. A folder that DATA_DIR names is noted too, but never refused. Where a second
 * copy has come about all the same, the default refuses the older one.
 */
final class UsualFolder {

  private static final Logger LOG = LoggerFactory.getLogger(UsualFolder.class);

  /** In place of an ID that a folder lacks, or that cannot be read. */
  private static final long UNKNOWN = 0;

  private final NodeConfig config;
  private final Path folder;
  private final FolderNotes notes;
  private final MemberAddress member;

  UsualFolder(NodeConfig config, Path folder, FolderNotes notes) {
    this.config = config;
    this.folder = folder;
    this.notes = notes;
    this.member = MemberAddress.of(config);
  }

  /** Empty for a node without a disk or without a fixed port. */
  static Optional<UsualFolder> of(NodeConfig config) {
    return config
        .dataDirectory()
        .filter(any -> config.port() != 0)
        .map(folder -> new UsualFolder(config, folder, FolderNotes.ofThisUser()));
  }

  /** Throws if the node must not start on the default folder. Writes nothing. */
  void check() throws CannotStartException {
    if (!config.hasDefaultDirectory() || !config.isClustered()) {
      return;
    }
    List<FolderNote> newestFirst = notes.of(member);
    Optional<Path> usual = usualElsewhere(newestFirst);
    if (usual.isPresent()) {
      throw new CannotStartException(
          "DATA_DIR: is not set, and this node's usual folder is "
              + usual.get()
              + "; a second copy below this working directory could lose confirmed writes, so"
              + " set DATA_DIR to the usual folder, or to a new one for an unrelated cluster");
    }
    Optional<FolderNote> successor = successorOf(folder, newestFirst);
    if (successor.isPresent()) {
      throw new CannotStartException(
          "DATA_DIR: is not set, and "
              + folder
              + " has an outdated copy, because this node has since run on other data in "
              + successor.get().folder()
              + "; move the copy away so that the leader refills this node, or name it in DATA_DIR"
              + " once if it is current or no other member has data");
    }
  }

  /** Another folder that has this member's current data. */
  private Optional<Path> usualElsewhere(List<FolderNote> newestFirst) {
    Optional<ClusterIdentity> own =
        clusterOf(folder).filter(cluster -> cluster.isBinding() || cluster.isFreshlyRestored());
    return newestFirst.stream()
        // Data knows its cluster. Without data, only the variables hint at one.
        .filter(note -> own.isPresent() || member.mayShareClusterWith(note.member()))
        .takeWhile(note -> !isOwn(note))
        .map(FolderNote::folder)
        .filter(other -> hasSameMember(other, own) && successorOf(other, newestFirst).isEmpty())
        .findFirst();
  }

  /** The note of other data that has replaced the data in this folder, even if it is gone now. */
  private static Optional<FolderNote> successorOf(Path folder, List<FolderNote> newestFirst) {
    long cluster = clusterIdOf(folder);
    long incarnation = incarnationOf(folder);
    if (cluster == UNKNOWN || incarnation == UNKNOWN) {
      return Optional.empty();
    }
    return newestFirst.stream()
        .filter(note -> note.cluster() == cluster)
        .findFirst()
        .filter(latest -> latest.incarnation() != incarnation);
  }

  /**
   * @param own the cluster of this node's data; empty if the node would join any cluster
   */
  private static boolean hasSameMember(Path other, Optional<ClusterIdentity> own) {
    Optional<ClusterIdentity> cluster = clusterOf(other);
    if (cluster.isEmpty()) {
      return true; // an unreadable folder may come back
    }
    if (cluster.get().equals(ClusterIdentity.NONE)) {
      return false;
    }
    return own.isEmpty() || (own.get().isBinding() && own.get().id() == cluster.get().id());
  }

  /**
   * {@link ClusterIdentity#NONE} for a folder that is gone or has never joined; empty if unknown.
   */
  private static Optional<ClusterIdentity> clusterOf(Path folder) {
    try {
      return Optional.of(ClusterFile.read(FileSystemStorage.of(folder)));
    } catch (NoSuchFileException | NotDirectoryException gone) {
      return Optional.of(ClusterIdentity.NONE);
    } catch (CorruptionException | IOException unreadable) {
      return Optional.empty();
    }
  }

  private static long clusterIdOf(Path folder) {
    return clusterOf(folder).map(ClusterIdentity::id).orElse(UNKNOWN);
  }

  private static long incarnationOf(Path folder) {
    try {
      DirectoryIdentity identity = DataDirectory.identity(FileSystemStorage.of(folder));
      return identity == null ? UNKNOWN : identity.incarnation();
    } catch (RefusedException | CorruptionException | IOException unreadable) {
      return UNKNOWN;
    }
  }

  private boolean isOwn(FolderNote note) {
    try {
      return Files.isSameFile(note.folder(), folder);
    } catch (IOException oneIsMissing) {
      return false;
    }
  }

  /**
   * Notes the folder. Call it once the node has opened the folder, because a start that fails must
   * change nothing, and again when the node has stored its cluster's ID.
   */
  void remember() {
    List<FolderNote> earlier = notes.of(member);
    if (config.isClustered()) {
      save(earlier.isEmpty() ? 1 : earlier.get(0).sequence() + 1);
    } else {
      // A single node never joins a cluster, so its folder needs no note.
      earlier.stream().filter(this::isOwn).forEach(this::forget);
    }
    // The latest folder that is gone may still show that an older copy is outdated.
    earlier.stream().filter(note -> Files.notExists(note.folder())).skip(1).forEach(this::forget);
  }

  private void save(long sequence) {
    try {
      notes.save(
          new FolderNote(
              folder.toRealPath(), sequence, clusterIdOf(folder), incarnationOf(folder), member));
    } catch (IOException failed) {
      // Containers and services often have nowhere to write, but they name their folder.
      if (config.hasDefaultDirectory()) {
        LOG.warn(
            "cannot note this node's folder ({}), so a start in another directory could lose confirmed writes; set DATA_DIR={}",
            FileFailure.describe(failed),
            folder);
      }
    }
  }

  private void forget(FolderNote note) {
    try {
      notes.delete(note);
    } catch (IOException readOnly) {
      LOG.debug("cannot delete the note of {}: {}", note.folder(), FileFailure.describe(readOnly));
    }
  }
}
