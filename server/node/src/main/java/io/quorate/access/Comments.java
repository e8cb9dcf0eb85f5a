package io.quorate.access;

import java.util.regex.Pattern;

/** Finds what an operator has meant as a comment in an invalid file of tokens. */
final class Comments {

  /**
   * A valid file has only whole lines of comment that begin with #. A comment in another place or
   * style may be the very mistake that makes the file invalid.
   */
  private static final Pattern START = Pattern.compile("(?<![!-~])(#|//|;)");

  private Comments() {}

  /** The line up to its comment, without surrounding spaces. */
  static String strip(String line) {
    return START.split(line, 2)[0].strip();
  }
}
