package io.quorate.client.cluster;

import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.time.Duration;

/** The outcome of requesting the status at one address. */
sealed interface Probe {
  /** A node of the cluster has responded. */
  record Reached(NodeReport report) implements Probe {}

  /**
   * The address is of no use.
   *
   * @param permanent whether retrying cannot help, because the client's settings are wrong
   */
  record Failed(String problem, Diagnosis diagnosis, boolean permanent) implements Probe {}

  static Probe of(Candidate candidate, Transport transport, Duration timeout) {
    NodeUrl url = candidate.url();
    try {
      if (candidate.isGiven()) {
        return of(candidate, transport.send(url, ReportedUrls.STATUS, timeout));
      }
      Response anonymous = transport.sendAnonymously(url, ReportedUrls.STATUS, timeout);
      boolean fromNode = anonymous.status() == 200 || anonymous.status() == 401;
      if (!fromNode || !transport.credentials().hasToken()) {
        return of(candidate, anonymous);
      }
      if (!ReportedUrls.namesCluster(anonymous, candidate.clusterId())) {
        return new Failed(
            url + " is not known to be a node of this cluster, so it gets no token",
            Diagnosis.OTHER,
            false);
      }
      return of(
          candidate,
          anonymous.status() == 200
              ? anonymous
              : transport.send(url, ReportedUrls.STATUS, timeout));
    } catch (IOException failed) {
      Diagnosis diagnosis = Diagnosis.of(failed);
      boolean permanent =
          switch (diagnosis) {
            case TLS_UNSUPPORTED, UNTRUSTED_CA, WRONG_HOST, EXPIRED_CERTIFICATE -> true;
            default -> false;
          };
      return new Failed(Diagnosis.describe(url, failed), diagnosis, permanent);
    } catch (LinkageError incompatible) {
      return new Failed(
          "the client needs other versions of Jackson or HttpCore than those on the class path: "
              + incompatible,
          Diagnosis.OTHER,
          true);
    }
  }

  private static Probe of(Candidate candidate, Response response) {
    NodeUrl url = candidate.url();
    JsonObject status = response.json();
    if (response.status() == 200 && status.has("role") && status.has("incarnation")) {
      NodeReport report = new NodeReport(url, response, status);
      return candidate.accepts(report)
          ? new Reached(report)
          : new Failed(url + " belongs to another cluster", Diagnosis.OTHER, false);
    }
    boolean permanent =
        response.status() < 500 && response.status() != 429 && response.status() != 408;
    Diagnosis diagnosis = candidate.isGiven() ? Diagnosis.of(response) : Diagnosis.OTHER;
    String what =
        response.isProblem()
            ? " refuses the request: "
            : " is not a Quorate node: GET /v1/status returned ";
    // The role that this probe needs says nothing about the caller's request.
    String detail = response.describe().replace("this needs the role metrics, and ", "");
    return new Failed(url + what + detail, diagnosis, permanent);
  }
}
