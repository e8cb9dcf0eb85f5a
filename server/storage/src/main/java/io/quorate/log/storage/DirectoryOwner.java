package io.quorate.log.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps the files that root creates in another user's directory usable by that user. */
public final class DirectoryOwner {

  private static final Integer ROOT = 0;

  private DirectoryOwner() {}

  /**
   * Gives a file of root's to the owner and group of its directory, if the system permits that.
   * Never follows a link, because that owner could have planted it.
   */
  public static void adopt(Path file) throws IOException {
    if (!differsFor(file) || !ROOT.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS))) {
      return;
    }
    try {
      for (String id : List.of("unix:uid", "unix:gid")) {
        Files.setAttribute(
            file, id, Files.getAttribute(file.resolveSibling("."), id), NOFOLLOW_LINKS);
      }
    } catch (FileSystemException notPermitted) {
      // Root may lack CAP_CHOWN in a container. The file still serves a node that runs as root.
    }
  }

  /** Whether the file's directory belongs neither to root nor to the file's owner. */
  public static boolean differsFor(Path file) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return false;
    }
    Object owner = Files.getAttribute(file.resolveSibling("."), "unix:uid");
    return !ROOT.equals(owner)
        && !owner.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS));
  }
}
