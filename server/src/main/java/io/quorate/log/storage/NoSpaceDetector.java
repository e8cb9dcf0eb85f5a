package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/**
 * Recognises a full disk by the exception message: the JDK has no exception type for ENOSPC, and
 * passes on the system's localized message.
 */
final class NoSpaceDetector {

  private static final String ENGLISH = "No space left on device";
  private static final String LOCALIZED = probeFullDevice();

  /**
   * The message for an exceeded quota cannot be provoked, but contains this word in many languages.
   */
  private static final String QUOTA = "quota";

  private NoSpaceDetector() {}

  static boolean matches(String text) {
    return text.contains(ENGLISH)
        || text.contains(LOCALIZED)
        || text.toLowerCase(Locale.ROOT).contains(QUOTA);
  }

  /**
   * Whether a file could not be opened because too many are. For a localized message, tries to open
   * a pipe.
   */
  static boolean lacksDescriptors(IOException error) {
    if (String.valueOf(error.getMessage()).contains("Too many open files")) {
      return true;
    }
    try {
      Pipe probe = Pipe.open();
      probe.sink().close();
      probe.source().close();
      return false;
    } catch (IOException none) {
      return true;
    }
  }

  /** The localized message for ENOSPC, obtained by writing to Linux's {@code /dev/full}. */
  private static String probeFullDevice() {
    try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
      full.write(ByteBuffer.allocate(1));
    } catch (FileSystemException missing) {
      return ENGLISH;
    } catch (IOException noSpace) {
      String text = noSpace.getMessage();
      return text == null || text.isBlank() ? ENGLISH : text;
    }
    return ENGLISH;
  }
}
