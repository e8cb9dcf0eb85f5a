package io.quorate.client.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.HttpException;

/**
 * The likely cause of a failed request. If several addresses fail, the greatest constant is the
 * most informative. Later releases may add constants.
 */
public enum Diagnosis {
  /** Only the failure's message explains it. */
  OTHER,
  UNKNOWN_HOST,
  /** There is no route to the host, or the attempt to connect has timed out. */
  UNREACHABLE,
  NOT_LISTENING,
  /** The server has accepted the connection, but has not responded in time. */
  TIMEOUT,
  NOT_A_NODE,
  /** The URL begins with https, but the server does not use TLS. */
  TLS_UNSUPPORTED,
  /** The URL begins with http, but the node accepts only TLS. */
  TLS_REQUIRED,
  UNTRUSTED_CA,
  /** The server's certificate is for other hosts than the URL's. */
  WRONG_HOST,
  /** The server's certificate has expired, or is not valid yet. */
  EXPIRED_CERTIFICATE,
  NO_LEADER,
  /** The token is missing or unknown. */
  UNAUTHORIZED;

  /** Classifies a failure of {@link Transport} by types, because the system translates messages. */
  public static Diagnosis of(IOException failure) {
    if (!(failure instanceof NotSentException)) {
      if (failure instanceof SocketTimeoutException) {
        return TIMEOUT;
      }
      return has(failure, HttpException.class) ? NOT_A_NODE : OTHER;
    } else if (has(failure, UnknownHostException.class)) {
      return UNKNOWN_HOST;
    } else if (has(failure, ConnectException.class)) {
      return NOT_LISTENING;
    } else if (has(failure, SocketException.class) || has(failure, SocketTimeoutException.class)) {
      return UNREACHABLE;
    } else if (has(failure, CertificateExpiredException.class)
        || has(failure, CertificateNotYetValidException.class)) {
      return EXPIRED_CERTIFICATE;
    }
    // The JDK has subclasses for all failures of a handshake except a wrong host and plain text.
    Class<?> root = Transport.rootCause(failure).getClass();
    if (has(failure, CertificateException.class)) {
      return root == CertificateException.class ? WRONG_HOST : UNTRUSTED_CA;
    }
    return root == SSLException.class ? TLS_UNSUPPORTED : OTHER;
  }

  /** Classifies an unusable response to a request that every node supports. */
  public static Diagnosis of(Response response) {
    return switch (response.status()) {
      case 401 -> UNAUTHORIZED;
      case 404 -> NOT_A_NODE;
      case 426 -> TLS_REQUIRED;
      default -> response.isProblem() ? OTHER : NOT_A_NODE;
    };
  }

  /** Describes a failure of {@link Transport} in one line that begins with the URL. */
  public static String describe(NodeUrl url, IOException failure) {
    return url
        + switch (of(failure)) {
          case NOT_LISTENING -> " does not respond: nothing listens there";
          case NOT_A_NODE -> " is not a Quorate node: its response is not HTTP";
          case TLS_UNSUPPORTED -> " does not use TLS";
          case UNTRUSTED_CA -> " has a certificate from a CA that this client does not trust";
          case WRONG_HOST -> " has a certificate that is not for " + url.host();
          case EXPIRED_CERTIFICATE -> " has a certificate that has expired or is not valid yet";
          default ->
              (has(failure, SSLException.class)
                      ? " has ended the TLS connection: "
                      : " does not respond: ")
                  + Transport.reason(failure);
        };
  }

  private static boolean has(Throwable failure, Class<? extends Exception> type) {
    Throwable cause = failure.getCause();
    return type.isInstance(failure) || (cause != null && has(cause, type));
  }
}
