package io.quorate.peer.link;

/** A follower has responded with 404, as one does whose release lacks that kind of request. */
public final class UnknownRequestException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  UnknownRequestException() {
    super("responded with 404");
  }
}
