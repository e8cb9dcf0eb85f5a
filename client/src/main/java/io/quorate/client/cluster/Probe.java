package io.quorate.client.cluster;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;

/** The outcome of requesting the status at one address. */
sealed interface Probe {
  /** A node of the cluster has responded. */
  record Reached(NodeReport report) implements Probe {}

  /**
   * The address is of no use.
   *
   * @param permanent whether retrying cannot help, because the client's settings are wrong
   * @param unauthorized whether a node that the user has named does not accept the token
   */
  record Failed(String problem, boolean permanent, boolean unauthorized) implements Probe {
    Failed(String problem, boolean permanent) {
      this(problem, permanent, false);
    }
  }

  static Probe of(Candidate candidate, Transport transport, Duration timeout) {
    NodeUrl url = candidate.url();
    Request status = Request.get("/v1/status");
    try {
      Response response =
          candidate.isGiven()
              ? transport.send(url, status, timeout)
              : transport.sendAnonymously(url, status, timeout);
      // A reported address gets the token only if a secured node listens there.
      if (!candidate.isGiven()
          && response.status() == 401
          && response.header("WWW-Authenticate").contains("realm=\"quorate\"")) {
        response = transport.send(url, status, timeout);
      }
      return of(candidate, response);
    } catch (IOException failed) {
      return isUntrusted(failed)
          ? new Failed(
              url
                  + " has a certificate that this client does not accept: "
                  + Transport.reason(failed),
              true)
          : new Failed(url + " does not respond: " + Transport.reason(failed), false);
    }
  }

  private static Probe of(Candidate candidate, Response response) {
    NodeUrl url = candidate.url();
    JsonObject status = response.json();
    if (response.status() == 200 && status.has("role") && status.has("incarnation")) {
      NodeReport report = new NodeReport(url, response, status);
      return candidate.accepts(report)
          ? new Reached(report)
          : new Failed(url + " belongs to another cluster", false);
    }
    boolean permanent =
        response.status() < 500 && response.status() != 429 && response.status() != 408;
    String what =
        response.isProblem()
            ? " refuses the request: "
            : " is not a Quorate node: GET /v1/status returned ";
    return new Failed(
        url + what + response.describe(),
        permanent,
        candidate.isGiven() && response.status() == 401);
  }

  private static boolean isUntrusted(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CertificateException || (cause != null && isUntrusted(cause));
  }
}
