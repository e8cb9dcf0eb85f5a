package io.quorate.http.forward;

import io.quorate.http.exchange.ConnectionActivity;

/**
 * Limits how far the requests for values of one client connection run ahead of the client. The
 * leader stops reading a connection whose responses are not read. A follower learns the size of a
 * response only later, so its window opens with small responses, and closes with large ones. The
 * connection keeps the size of the window, or each burst of small reads would take extra round
 * trips.
 */
final class ResponseWindow {

  /** How many bytes a client may leave unread, and how many are meant to be in flight. */
  private static final long BYTES = 256 << 10;

  private int inFlight;

  /** Whether this request has to wait for earlier responses, or for its client to read them. */
  boolean holdsBack(ForwardedRequest request) {
    return request.mayReturnValues()
        && (inFlight >= request.exchange().traffic().forwardWindow()
            || request.exchange().unreadBytesBefore() > BYTES);
  }

  void onSent(ForwardedRequest request) {
    if (request.mayReturnValues()) {
      inFlight++;
    }
  }

  /** The request is no longer in flight, whether or not it has a response. */
  void onEnded(ForwardedRequest request) {
    if (request.mayReturnValues()) {
      inFlight--;
    }
  }

  void onResponse(ForwardedRequest request, long bodyBytes) {
    if (request.mayReturnValues()) {
      ConnectionActivity client = request.exchange().traffic();
      client.setForwardWindow(Math.min(client.forwardWindow() + 1, 1 + BYTES / (1 + bodyBytes)));
    }
  }
}
