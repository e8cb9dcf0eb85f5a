package io.quorate.node;

import io.quorate.command.SavedFile;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A user's {@link FolderNote}s. They are written to {@code ~/.local/state/quorate}, or for a user
 * who cannot write there, to {@code /var/tmp/quorate-USER}. If {@code $XDG_STATE_HOME} is set, they
 * first go below that. It is not enough, because the next start may lack the variable, as one by
 * cron does. All three places are read.
 */
final class FolderNotes {

  private static final Logger LOG = LoggerFactory.getLogger(FolderNotes.class);

  private final Optional<Path> configured;
  private final Optional<Path> inHome;

  /** Another user may have created this directory, so it counts only if it belongs to ours. */
  private final Path shared;

  private final String user;

  /**
   * @param temporary a directory that all users may write to, and that survives a reboot
   */
  FolderNotes(Map<String, String> variables, Path temporary, String user) {
    this.configured =
        absolute(variables.getOrDefault("XDG_STATE_HOME", ""))
            .map(state -> state.resolve("quorate"));
    this.inHome =
        absolute(variables.getOrDefault("HOME", System.getProperty("user.home")))
            .filter(Files::isDirectory)
            .map(home -> home.resolve(".local/state/quorate"));
    this.shared = temporary.resolve("quorate-" + user.replaceAll("[^\\w.-]", "_"));
    this.user = user;
  }

  static FolderNotes ofThisUser() {
    return new FolderNotes(System.getenv(), Path.of("/var/tmp"), System.getProperty("user.name"));
  }

  /** A relative path would depend on the working directory. */
  private static Optional<Path> absolute(String path) {
    try {
      return Optional.of(Path.of(path)).filter(Path::isAbsolute);
    } catch (InvalidPathException notInThisLocale) {
      return Optional.empty();
    }
  }

  /** The notes of all nodes that a leader could take for this member, newest first. */
  List<FolderNote> of(MemberAddress member) {
    List<FolderNote> notes = new ArrayList<>();
    for (Path directory : existingDirectories()) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(directory, FolderNote.glob(member))) {
        for (Path file : files) {
          read(file).filter(note -> note.member().overlaps(member)).ifPresent(notes::add);
        }
      } catch (IOException unreadable) {
        LOG.warn("cannot read the notes in {}: {}", directory, FileFailure.describe(unreadable));
      }
    }
    return notes.stream()
        .distinct()
        .sorted(Comparator.comparingLong(FolderNote::sequence).reversed())
        .toList();
  }

  private static Optional<FolderNote> read(Path file) {
    try {
      return Optional.of(FolderNote.read(file));
    } catch (IOException unreadable) {
      LOG.warn("ignoring {}: {}", file, FileFailure.describe(unreadable));
      return Optional.empty();
    }
  }

  /** Replaces an earlier note of the same member and folder. */
  void save(FolderNote note) throws IOException {
    if (configured.isPresent()) {
      saveIn(configured.get(), note);
    }
    if (inHome.isPresent()) {
      try {
        saveIn(inHome.get(), note);
        return;
      } catch (IOException readOnly) {
        LOG.debug("cannot write to {}: {}", inHome.get(), FileFailure.describe(readOnly));
      }
    }
    SavedFile.createPrivateDirectory(shared);
    if (!ownsSharedDirectory()) {
      throw new FileSystemException(shared.toString(), null, "belongs to another user");
    }
    saveIn(shared, note);
  }

  private static void saveIn(Path directory, FolderNote note) throws IOException {
    SavedFile.createPrivateDirectory(directory);
    note.write(directory.resolve(note.fileName()));
  }

  void delete(FolderNote note) throws IOException {
    for (Path directory : existingDirectories()) {
      Files.deleteIfExists(directory.resolve(note.fileName()));
    }
  }

  private List<Path> existingDirectories() {
    return Stream.of(configured, inHome, Optional.of(shared).filter(any -> ownsSharedDirectory()))
        .flatMap(Optional::stream)
        .filter(Files::isDirectory)
        .distinct()
        .toList();
  }

  private boolean ownsSharedDirectory() {
    try {
      return Files.getOwner(shared, LinkOption.NOFOLLOW_LINKS).getName().equals(user);
    } catch (IOException missing) {
      return false;
    }
  }
}
