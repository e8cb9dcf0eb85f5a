package io.quorate.client.http;

import java.io.IOException;

/** No connection could be opened, so the node has not seen the request. */
public final class NotSentException extends IOException {
  private static final long serialVersionUID = 1;

  NotSentException(IOException cause) {
    super(Transport.reason(cause), cause);
  }
}
