package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Recognises a full disk by the exception message: the JDK has no exception type for ENOSPC, and
 * passes on the system's localized message.
 */
final class NoSpaceDetector {

  private static final String ENGLISH = "No space left on device";
  private static final String LOCALIZED = probeFullDevice();

  /**
   * EDQUOT cannot be provoked, so this has a part of each of glibc's translations that no other
   * error has. A file name, which ends at a colon, does not match.
   */
  private static final Pattern QUOTA =
      Pattern.compile(
          "(?iu)(quot[au]|\\bcu?ota\\b|kv[oó]t|kotası|квот|levykiintiö|limit dyskowy|hạn ngạch"
              + "|χρήσης δίσκου|ディスク使用量|할당량|磁盘限额|磁碟配額)[^:]*$");

  private NoSpaceDetector() {}

  static boolean matches(String text) {
    return text.contains(ENGLISH) || text.contains(LOCALIZED) || QUOTA.matcher(text).find();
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
