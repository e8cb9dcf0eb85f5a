package io.quorate.client.call;

import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text of a revision: {@code epoch.version}, also in the quotes of an entity tag. */
public final class RevisionText {
  private static final Pattern FORM = Pattern.compile("(\"?)([0-9]{1,18})\\.([0-9]{1,18})\\1");

  private RevisionText() {}

  /** Passes the epoch and the version to the factory; null if the text is no revision. */
  public static <T> @Nullable T parse(String text, BiFunction<Long, Long, T> factory) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? factory.apply(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)))
        : null;
  }

  public static boolean isValid(String text) {
    return FORM.matcher(text).matches();
  }
}
