package io.quorate.access;

import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorate.client.http.Transport;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A failed TLS handshake. */
public final class TlsFailure extends Exception {

  private static final long serialVersionUID = 1;

  private TlsFailure(String message, Throwable cause) {
    super(message, cause);
  }

  public static TlsFailure of(Throwable cause) {
    return new TlsFailure("TLS failed: " + Transport.reason(cause), cause);
  }

  /**
   * Describes a failed connection if one end has refused the other's TLS. With TLS 1.3, a client
   * learns that only after its handshake. Empty for other failures, such as a silent peer.
   */
  public static Optional<String> describe(@Nullable Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SslHandshakeTimeoutException
          || cause instanceof SslClosedEngineException) {
        return Optional.empty();
      } else if (cause instanceof SSLException) {
        return Optional.ofNullable(of(cause).getMessage());
      }
    }
    return Optional.empty();
  }
}
