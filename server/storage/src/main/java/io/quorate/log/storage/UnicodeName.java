package io.quorate.log.storage;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Decodes file names as UTF-8 regardless of the machine's charset, because a file may have been
 * created on another machine.
 */
public final class UnicodeName {

  private UnicodeName() {}

  static String of(Path file) {
    String name = String.valueOf(file.getFileName());
    return isAscii(name) ? name : decoded(String.valueOf(file.toUri()));
  }

  public static boolean isAscii(String name) {
    return name.chars().allMatch(character -> character < 0x80);
  }

  /** Percent-decodes the last segment of a URI. */
  private static String decoded(String uri) {
    ByteArrayOutputStream name = new ByteArrayOutputStream();
    int index = uri.lastIndexOf('/') + 1;
    while (index < uri.length()) {
      if (uri.charAt(index) == '%') {
        name.write(HexFormat.fromHexDigits(uri, index + 1, index + 3));
        index += 3;
      } else {
        name.writeBytes(uri.substring(index, index + 1).getBytes(StandardCharsets.UTF_8));
        index++;
      }
    }
    return name.toString(StandardCharsets.UTF_8);
  }
}
