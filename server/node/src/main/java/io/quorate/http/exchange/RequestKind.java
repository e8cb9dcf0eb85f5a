package io.quorate.http.exchange;

import java.util.Locale;

/** The kind of a request, for metrics. */
public enum RequestKind {
  READ,
  WRITE,
  OTHER;

  /** Returns the metric label value. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
