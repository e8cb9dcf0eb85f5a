package io.quorate.client.call;

import java.io.IOException;

/** A node has refused a watch because it has as many as it may. Nothing else is wrong with it. */
public final class WatchLimitException extends IOException {
  private static final long serialVersionUID = 1;

  WatchLimitException(String message) {
    super(message);
  }
}
