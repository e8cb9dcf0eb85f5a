package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.engine.client.Response;
import org.jspecify.annotations.Nullable;

/** The store does not do what its target file says, or the user has stopped the sweep. */
public final class TargetException extends Exception {
  private static final long serialVersionUID = 1;

  TargetException(String message) {
    super(message);
  }

  /** Shows an exchange, and the line of the target file that is most likely wrong, if any. */
  TargetException(String problem, String request, Response response, @Nullable Setting line) {
    this(
        problem
            + "\n  request:  "
            + request
            + "\n  response: "
            + printable(response.describe())
            + (line == null ? "" : line.advice()));
  }

  /** A store's text without the characters that would control a terminal. */
  static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }
}
