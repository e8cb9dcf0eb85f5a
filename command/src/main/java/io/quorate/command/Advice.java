package io.quorate.command;

import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import io.quorate.client.http.Diagnosis;

/** The remedy for a failed request, to append to its message. Empty if the message says enough. */
public final class Advice {
  private Advice() {}

  public static String on(QuorateException failure) {
    if (failure instanceof RejectedException rejected && rejected.status() == 401) {
      return on(Diagnosis.UNAUTHORIZED);
    }
    return failure instanceof UnavailableException unavailable ? on(unavailable.diagnosis()) : "";
  }

  public static String on(Diagnosis diagnosis) {
    return switch (diagnosis) {
      case OTHER, TLS_REQUIRED -> "";
      case UNKNOWN_HOST -> "; use a name or an address that this machine can resolve";
      case UNREACHABLE -> "; check that this machine can reach the host and port";
      case NOT_LISTENING -> "; start the node, or name a running one with --url";
      case TIMEOUT -> "; check whether the node is paused or overloaded";
      case NOT_A_NODE -> "; check the URL and any proxy";
      case TLS_UNSUPPORTED -> "; begin the URL with http://";
      case UNTRUSTED_CA -> "; give the CA's PEM file with --ca or QUORATE_CA";
      case WRONG_HOST -> "; use a host name from the certificate in the URL";
      case EXPIRED_CERTIFICATE -> "; renew it, unless this machine's clock is wrong";
      case NO_LEADER ->
          "; check that enough nodes run to elect a leader; a single node needs ROLE=leader";
      case UNAUTHORIZED -> "; give a valid token with --token-file or QUORATE_TOKEN";
    };
  }
}
