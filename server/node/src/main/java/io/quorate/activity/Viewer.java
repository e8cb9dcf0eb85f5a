package io.quorate.activity;

import io.quorate.access.Login;
import io.quorate.core.data.Key;

/**
 * What one caller gets to see of the samples.
 *
 * @param prefix the keys that the caller has requested; empty for all that it may see
 */
public record Viewer(Login login, Key prefix) {
  boolean sees(Key key) {
    return login.covers(key) && key.startsWith(prefix);
  }

  boolean sees(RequestSummary request) {
    Key key = request.key();
    return login.maySee(request.client())
        && (prefix.bytes().length == 0 || (key != null && sees(key)));
  }

  /** Tokens with the same name can have different prefixes. */
  RequestSummary redact(RequestSummary request) {
    Key key = request.key();
    return key == null || sees(key) ? request : request.withoutKey();
  }
}
