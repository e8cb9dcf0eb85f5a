package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Locale;

/** The kind of a request, for metrics. */
public enum RequestKind {
  READ,
  WRITE,
  OTHER;

  static RequestKind of(HttpMethod method, String path) {
    if (path.equals(Paths.BATCH)
        || path.equals(Paths.WRITE_LIST)
        || (path.equals(Paths.KEY_LIST) && method.equals(HttpMethod.DELETE))) {
      return WRITE;
    }
    if (!path.equals(Paths.KEYS)) {
      return OTHER;
    }
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD) ? READ : WRITE;
  }

  /** Returns the metric label value. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
