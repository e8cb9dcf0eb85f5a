package io.quorate.charts.json;

/** Unreadable or unexpected JSON. The message gives the location and what was expected. */
public final class JsonException extends Exception {
  private static final long serialVersionUID = 1L;

  JsonException(String message) {
    super(message);
  }
}
