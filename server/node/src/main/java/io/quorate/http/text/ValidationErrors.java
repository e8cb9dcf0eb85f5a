package io.quorate.http.text;

import io.quorate.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Collects validation errors while a request is parsed, and keeps only the first. A placeholder
 * replaces each invalid value so that parsing can continue, and the caller checks once at the end.
 */
public final class ValidationErrors {

  private @Nullable ErrorCode code;
  private String detail = "";

  /**
   * Records an error with status 400.
   *
   * @param message states what is invalid, what was received and what is allowed
   * @return the placeholder
   */
  public <T> T badRequest(String message, T placeholder) {
    badRequest(message);
    return placeholder;
  }

  /** Records an error with status 400. */
  public void badRequest(String message) {
    add(ErrorCode.BAD_REQUEST, message);
  }

  /** Records that a parameter or field has a value other than those that it {@code takes}. */
  public void invalid(String name, String value, String takes) {
    badRequest(name + "=" + PercentEncoding.excerpt(value) + ": " + name + " takes " + takes);
  }

  /** Records an invalid value, and returns the placeholder. */
  public <T> T invalid(String name, String value, String takes, T placeholder) {
    invalid(name, value, takes);
    return placeholder;
  }

  /** Records an error with this code. */
  public void add(ErrorCode errorCode, String message) {
    if (code == null) {
      code = errorCode;
      detail = message;
    }
  }

  /** Whether an error was recorded. */
  public boolean any() {
    return code != null;
  }

  /** Returns the code of the first error. Meaningful only if there is one. */
  public ErrorCode code() {
    return code == null ? ErrorCode.BAD_REQUEST : code;
  }

  /** Returns the message of the first error, or an empty string. */
  public String detail() {
    return detail;
  }
}
