package io.quorate.audit;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.logging.StandardError;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audited writes to the log. A line is queued before its write is replicated, because a
 * leader that waited for the outcome could die without having logged a write that survives.
 *
 * <pre>
 *  shop at 10.0.0.7: delete config/a: revision 1.42
 *  outcome unknown: config/a: revision 1.42
 * </pre>
 */
final class AuditLines {
  /** The logger of all audit lines, which operators may have named in their Logback file. */
  private static final Logger LOG = LoggerFactory.getLogger("io.quorate.http.access.AuditLog");

  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

  private AuditLines() {}

  static void appended(AuditedWrite write) {
    if (StandardError.INSTANCE.admitBulkLine()) {
      LOG.info(
          "{}: {} {}: revision {}",
          Objects.toString(write.client(), "the leader"),
          write.operation().label(),
          escape(write.key()),
          write.revision());
    }
  }

  static void abandoned(Key key, Revision revision) {
    if (StandardError.INSTANCE.admitBulkLine()) {
      LOG.info("outcome unknown: {}: revision {}", escape(key), revision);
    }
  }

  /** Percent-encodes what could end the key or the line, or control a terminal. */
  static String escape(Key key) {
    StringBuilder text = new StringBuilder();
    for (int character : key.toString().codePoints().toArray()) {
      if (character == '%'
          || Character.isISOControl(character)
          || Character.isSpaceChar(character)
          || Character.getType(character) == Character.FORMAT) {
        text.append(
            PERCENT.formatHex(Character.toString(character).getBytes(StandardCharsets.UTF_8)));
      } else {
        text.appendCodePoint(character);
      }
    }
    return text.toString();
  }
}
