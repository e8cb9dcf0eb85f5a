package io.quorate.access;

import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value parsed from files and reloaded when they change. While the files are invalid, the last
 * valid value stays in effect. Any thread may read the value; only one may poll.
 */
final class WatchedFiles<T> {

  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);

  /** Parses the files' contents, which are given in the order of the files. */
  interface Parser<T> {
    T parse(List<String> texts) throws UnusableFileException;
  }

  private final Map<String, Path> files;
  private final Parser<T> parser;
  private List<String> texts;
  private volatile T current;

  /** Why the files' current content could not be loaded; null if it was. */
  private volatile @Nullable String problem;

  private boolean problemLogged;

  /**
   * The content at the last poll. Content is loaded only once two polls agree, because a file may
   * be half written.
   */
  private List<String> lastPolled;

  /**
   * @param files keyed by the variables that name them
   */
  WatchedFiles(Map<String, Path> files, Parser<T> parser) throws UnusableFileException {
    this.files = files;
    this.parser = parser;
    this.texts = read();
    this.lastPolled = texts;
    this.current = parser.parse(texts);
  }

  private List<String> read() throws UnusableFileException {
    List<String> read = new ArrayList<>();
    for (Map.Entry<String, Path> file : files.entrySet()) {
      read.add(FileText.read(file.getKey(), file.getValue()));
    }
    return read;
  }

  /** The variables that name the files. */
  String names() {
    return String.join(", ", files.keySet());
  }

  T current() {
    return current;
  }

  @Nullable String problem() {
    return problem;
  }

  /** Rereads the files, and returns whether a new value was loaded. */
  boolean poll() {
    try {
      List<String> before = lastPolled;
      lastPolled = read();
      if (!lastPolled.equals(before)) {
        return false;
      }
      boolean changed = !lastPolled.equals(texts);
      if (changed) {
        current = parser.parse(lastPolled);
        texts = lastPolled;
        LOG.info("{}: reloaded; the new content is in effect", names());
      } else {
        lastPolled = texts; // one copy of a large file is enough
      }
      problem = null;
      problemLogged = false;
      return changed;
    } catch (UnusableFileException unusable) {
      String message = String.valueOf(unusable.getMessage());
      if (!message.equals(problem)) {
        problemLogged = false; // log only on the second poll: the files may be mid-replacement
      } else if (!problemLogged) {
        problemLogged = true;
        LOG.warn("{}; the previous content stays in effect", message);
      }
      problem = message;
      return false;
    }
  }
}
