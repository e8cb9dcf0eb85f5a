package io.quorate.access;

import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.UnusableFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value parsed from files and reloaded when they change. While the files are invalid, the last
 * valid value stays in effect, without the access that they no longer grant. Any thread may read
 * the value; only one may poll.
 */
final class WatchedFiles<T> {

  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);

  /** Parses the files' contents, which are given in the order of the files. */
  interface Parser<T> {
    T parse(List<String> texts) throws UnusableFileException;
  }

  /** Keeps a mistake elsewhere in the files from blocking a revocation. */
  interface Revoker<T> {
    /**
     * Returns the last valid value, less what the unusable files no longer have. Never grants more.
     *
     * @param texts what is {@linkplain FileText#readLegible legible} of each file
     */
    T retain(T valid, List<String> texts);
  }

  private final Map<String, Path> files;
  private final Parser<T> parser;
  private final Revoker<T> revoker;

  /** The last valid content, and its value. */
  private List<String> texts;

  private T valid;

  /** Invariant: {@link #valid}, or what the revoker has retained of it while there is a problem. */
  private volatile T current;

  /** What was legible at the last poll; null unless that poll found the files unusable. */
  private @Nullable List<String> lastLegible;

  /** What {@link #current} was retained for; null if it is the valid value. */
  private @Nullable List<String> retainedFor;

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
  WatchedFiles(Map<String, Path> files, Parser<T> parser, Revoker<T> revoker)
      throws UnusableFileException {
    this.files = files;
    this.parser = parser;
    this.revoker = revoker;
    this.texts = read();
    this.lastPolled = texts;
    this.valid = parser.parse(texts);
    this.current = valid;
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

  /** Rereads the files, and returns whether another value is in effect. */
  boolean poll() {
    try {
      List<String> before = lastPolled;
      lastPolled = read();
      if (!lastPolled.equals(before)) {
        lastLegible = null;
        return false;
      }
      boolean changed = retainedFor != null || !lastPolled.equals(texts);
      if (changed) {
        valid = parser.parse(lastPolled);
        current = valid;
        retainedFor = null;
        texts = lastPolled;
        LOG.info("{}: reloaded; the new content is in effect", names());
      } else {
        lastPolled = texts; // one copy of a large file is enough
      }
      lastLegible = null;
      problem = null;
      problemLogged = false;
      return changed;
    } catch (UnusableFileException unusable) {
      String message = String.valueOf(unusable.getMessage());
      if (!message.equals(problem)) {
        problemLogged = false; // log only on the second poll: the files may be mid-replacement
      } else if (!problemLogged) {
        problemLogged = true;
        LOG.warn("{}; nothing new takes effect, and what was removed is revoked", message);
      }
      problem = message;
      return revokeRemoved();
    }
  }

  /** Returns whether another value is in effect. As with valid content, two polls must agree. */
  private boolean revokeRemoved() {
    List<String> legible = new ArrayList<>();
    try {
      for (Path file : files.values()) {
        legible.add(FileText.readLegible(file));
      }
    } catch (IOException unknown) {
      // An overloaded node that cannot open a file must not lock out its clients and peers.
      return false;
    }
    if (!legible.equals(lastLegible)) {
      lastLegible = legible;
      return false;
    }
    if (legible.equals(retainedFor)) {
      return false;
    }
    current = revoker.retain(valid, legible);
    retainedFor = lastLegible;
    return true;
  }
}
