package io.quorate.http.events;

import io.quorate.core.data.Key;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** One key, or all keys with a prefix, whose audited writes a client requests. */
record AuditedKeys(Key text, boolean isPrefix) {

  boolean contains(Key key) {
    return isPrefix ? key.startsWith(text) : key.equals(text);
  }

  /** Whether some of these keys have the prefix. */
  boolean overlaps(Key prefix) {
    return text.startsWith(prefix) || contains(prefix);
  }

  /** These keys as a part of a query. */
  String parameter() {
    return (isPrefix ? "prefix=" : "key=")
        + URLEncoder.encode(text.toString(), StandardCharsets.UTF_8);
  }
}
