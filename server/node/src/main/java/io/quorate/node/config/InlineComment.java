package io.quorate.node.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a comment after a setting. A shell drops it, but systemd and {@code docker run
 * --env-file} pass it on as part of the value. It is never dropped from a path: a node may have its
 * data in a directory with such a name.
 */
public final class InlineComment {

  /** Continues an error message. */
  static final String REMEDY = "put the comment on a line of its own";

  /** What to give instead of a path that has a comment. */
  public static final String PLAIN_PATH =
      "a path without a comment: " + REMEDY + ", or create this path if it is meant literally";

  /** As in {@code a # note}, but not in the list {@code a, #b}. */
  private static final String AFTER_SPACE = "(?<![,\\s])\\s+[#;]";

  /** systemd turns {@code "a" # note} into {@code a# note}. */
  private static final String BEFORE_WORDS = "#[^,]*\\s[^,\\s]";

  private static final Pattern START = Pattern.compile(AFTER_SPACE + "|" + BEFORE_WORDS);

  private InlineComment() {}

  static boolean isIn(String value) {
    return START.matcher(value).find();
  }

  static String removeFrom(String value) {
    Matcher comment = START.matcher(value);
    return comment.find() ? value.substring(0, comment.start()) : value;
  }

  /** The part of a path that exists has no comment, whatever its name. */
  public static boolean isIn(Path path) {
    for (Path part = path; part != null && !Files.exists(part); part = part.getParent()) {
      String name = String.valueOf(part.getFileName());
      if (isIn(name) || (part.getParent() == null && name.startsWith("#"))) {
        return true;
      }
    }
    return false;
  }
}
