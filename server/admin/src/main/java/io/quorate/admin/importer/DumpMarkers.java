package io.quorate.admin.importer;

import io.quorate.command.CommandException;
import java.io.IOException;

/**
 * The first and the last line of an export, which show whether it was cut off.
 *
 * <p>The markers are lines of their own, so that a filter drops both or neither: a mark on a key's
 * line could not tell a cut from a filter that selects the first keys. They hold no count or
 * checksum, so that a filter may remove keys. Only their numbers are compared, because files may be
 * joined or sorted.
 */
public final class DumpMarkers {
  static final String FIELD = "quorate_export";
  public static final String BEGIN = "{\"" + FIELD + "\":\"begin\"}";
  public static final String END = "{\"" + FIELD + "\":\"end\"}";

  private long unfinished;
  private boolean beganWithNulls;

  DumpMarkers() {}

  /** Reads the value of {@link #FIELD}. */
  void read(JsonInput in) throws IOException, CommandException {
    switch (in.text()) {
      case "begin" -> unfinished++;
      case "end" -> unfinished--;
      default -> throw in.error(FIELD + " is begin or end; leave this line as export wrote it");
    }
  }

  /**
   * Whether an object of only nulls stands for a marker. A filter such as jq's {@code {key, value}}
   * makes one of each marker, so there may be two, and one of them comes first.
   */
  boolean acceptNulls(boolean isFirst) {
    if (!isFirst && !beganWithNulls) {
      return false;
    }
    beganWithNulls = isFirst;
    unfinished += isFirst ? 1 : -1;
    return true;
  }

  /** Whether an export has begun, and has not ended yet. */
  boolean isOpen() {
    return unfinished > 0;
  }

  /** Call this once the input has been read to its end. */
  void requireComplete(boolean mayUsePart) throws CommandException {
    if (isOpen()) {
      throw CommandException.badUsage(
          "the export is cut off, because it lacks the line "
              + END
              + "; export or copy it again"
              + (mayUsePart
                  ? ", or pipe it through grep -v " + FIELD + " to use only this part"
                  : ""));
    }
  }
}
