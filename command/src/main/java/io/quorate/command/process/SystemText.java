package io.quorate.command.process;

import java.io.File;
import java.nio.charset.Charset;

/**
 * Arguments and variables for child processes. Up to Java 17, a child gets them in {@code
 * file.encoding}, even if the system encodes file names differently. Then it would not find a
 * folder whose name is not ASCII. On Windows, a child gets them in UTF-16.
 */
final class SystemText {

  private static final boolean IN_FILE_ENCODING =
      Runtime.version().feature() <= 17 && File.separatorChar == '/';

  private SystemText() {}

  /** The text to give to a {@link ProcessBuilder} so that the child gets this one. */
  static String forChild(String text) {
    return IN_FILE_ENCODING
        ? recoded(
            text, Charset.forName(System.getProperty("sun.jnu.encoding")), Charset.defaultCharset())
        : text;
  }

  static String recoded(String text, Charset system, Charset arguments) {
    return new String(text.getBytes(system), arguments);
  }
}
