package io.quorate.http.request;

import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Problem;
import org.jspecify.annotations.Nullable;

/** Why the decoder rejects a request. Used as the cause of a failed {@code DecoderResult}. */
@SuppressWarnings("serial") // never serialized
public final class InvalidRequestException extends IllegalArgumentException {

  private final ErrorCode code;

  private InvalidRequestException(ErrorCode code, String detail) {
    super(detail);
    this.code = code;
  }

  /** A request that is not valid HTTP/1.1. */
  static InvalidRequestException malformed(String detail) {
    return new InvalidRequestException(ErrorCode.BAD_REQUEST, detail);
  }

  /** A request that did not arrive in time. */
  public static InvalidRequestException timedOut(String detail) {
    return new InvalidRequestException(ErrorCode.TOO_SLOW, detail);
  }

  /**
   * Maps a decoder failure to a problem. Other causes than this class get {@code fallback} as
   * detail.
   */
  static Problem problem(@Nullable Throwable cause, String fallback) {
    return cause instanceof InvalidRequestException invalid
        ? Problem.of(invalid.code, String.valueOf(invalid.getMessage()))
        : Problem.badRequest(fallback);
  }

  /** Omits the stack trace: the origin is known, and any client can trigger this at will. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
