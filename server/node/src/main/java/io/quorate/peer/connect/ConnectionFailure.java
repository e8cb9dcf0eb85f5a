package io.quorate.peer.connect;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorate.access.TlsFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Explains why a connection to another node has failed. */
public final class ConnectionFailure {

  private ConnectionFailure() {}

  /** Replaces the system's messages, which are localized and contain error numbers. */
  public static String describe(Throwable failure) {
    Optional<String> tls = TlsFailure.describe(failure);
    Throwable cause = failure.getCause();
    if (tls.isPresent()) {
      return tls.get();
    } else if (cause != null
        && (failure instanceof CompletionException || failure instanceof TlsFailure)) {
      return describe(cause);
    } else if (failure instanceof UnknownHostException) {
      return "its host name is unknown";
    } else if (failure instanceof TimeoutException) {
      return "its host name was not resolved in time";
    } else if (failure instanceof NoRouteToHostException) {
      return "there is no route to its host";
    } else if (failure instanceof ConnectTimeoutException
        || failure instanceof SslHandshakeTimeoutException) {
      return "no connection in time";
    } else if (failure instanceof ConnectException) {
      return "nothing listens at its address";
    }
    return failure instanceof IOException
        ? "the connection failed"
        : String.valueOf(failure.getMessage());
  }
}
