package io.quorate.client;

import io.quorate.client.http.JsonObject;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A write's place in the order of all writes. */
public record Revision(long epoch, long version) implements Comparable<Revision> {
  /** Precedes every write. */
  public static final Revision NONE = new Revision(0, 0);

  private static final Pattern TEXT = Pattern.compile("(\"?)([0-9]{1,18})\\.([0-9]{1,18})\\1");

  /** Parses {@code epoch.version}, also in the quotes of an entity tag. */
  public static Revision parse(String text) {
    Revision revision = tryParse(text);
    if (revision == null) {
      throw new IllegalArgumentException("'" + text + "' is not a revision such as 1.42");
    }
    return revision;
  }

  /** As {@link #parse}; null if the text is no revision. */
  static @Nullable Revision tryParse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? new Revision(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)))
        : null;
  }

  static boolean isValid(String text) {
    return TEXT.matcher(text).matches();
  }

  static Revision of(JsonObject json) {
    return new Revision(json.getLong("epoch", 0), json.getLong("version", 0));
  }

  public boolean isAfter(Revision other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Revision other) {
    return epoch == other.epoch
        ? Long.compare(version, other.version)
        : Long.compare(epoch, other.epoch);
  }

  @Override
  public String toString() {
    return epoch + "." + version;
  }
}
