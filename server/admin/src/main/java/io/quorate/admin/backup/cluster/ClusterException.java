package io.quorate.admin.backup.cluster;

import io.quorate.client.call.ErrorCodes;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request to the cluster has failed. The message is one line for the user. */
public final class ClusterException extends Exception {

  private static final long serialVersionUID = 1;

  /** How the JDK reports that the server has ended a handshake, as for a client certificate. */
  private static final String TLS_ALERT = "Received fatal alert";

  /** What a retry with the same settings and credentials can expect. */
  enum Outlook {
    /** The failure can pass by itself. */
    TRANSIENT,
    /** One address rejects the client, but a proxy may do so only while its node restarts. */
    REJECTED,
    /** The retry would fail too. */
    REFUSED
  }

  private final Outlook outlook;
  private final @Nullable String code;

  /** A failure that can pass. */
  public ClusterException(String line) {
    this(line, Outlook.TRANSIENT);
  }

  ClusterException(String line, Outlook outlook) {
    this(line, outlook, null);
  }

  private ClusterException(String line, Outlook outlook, @Nullable String code) {
    super(line.replaceAll("\\p{Cntrl}+", " "));
    this.outlook = outlook;
    this.code = code;
  }

  /** For a connection that has failed. */
  public static ClusterException of(NodeUrl node, IOException failure) {
    Diagnosis diagnosis = Diagnosis.of(failure);
    boolean rejected =
        switch (diagnosis) {
          case NOT_A_NODE, UNTRUSTED_CA, WRONG_HOST, EXPIRED_CERTIFICATE, TLS_UNSUPPORTED -> true;
          default -> Transport.reason(failure).contains(TLS_ALERT);
        };
    return new ClusterException(
        Diagnosis.describe(node, failure) + Advice.on(diagnosis),
        rejected ? Outlook.REJECTED : Outlook.TRANSIENT);
  }

  /** For a response that is not the expected one. */
  public static ClusterException of(NodeUrl node, Response response) {
    String detail = response.describe();
    int status = response.status();
    if (!response.isProblem()) {
      boolean busy = status >= 500 || status == 408 || status == 429;
      return new ClusterException(
          node + " responded with " + detail + Advice.on(Diagnosis.NOT_A_NODE),
          busy ? Outlook.TRANSIENT : Outlook.REJECTED);
    }
    String code = ErrorCodes.of(response);
    return switch (status) {
      case 400, 414 -> new ClusterException(detail, Outlook.REFUSED, code);
      case 401 ->
          new ClusterException(detail + Advice.on(Diagnosis.UNAUTHORIZED), Outlook.REFUSED, code);
      case 403 -> new ClusterException("permission denied: " + detail, Outlook.REFUSED, code);
      case 404, 405, 426 ->
          new ClusterException(node + " refuses the request: " + detail, Outlook.REJECTED, code);
      default -> new ClusterException(node + " is unavailable: " + detail, Outlook.TRANSIENT, code);
    };
  }

  /** Whether a retry with the same settings and credentials would fail too. */
  public boolean isRefusal() {
    return outlook == Outlook.REFUSED;
  }

  /** Whether the failure can pass by itself, however long it has lasted. */
  public boolean isTransient() {
    return outlook == Outlook.TRANSIENT;
  }

  public String line() {
    return String.valueOf(getMessage());
  }

  public CommandException toCommandException() {
    return toCommandException(line());
  }

  /** Keeps the code under another line. */
  public CommandException toCommandException(String line) {
    return new CommandException(ExitStatus.FAILED, line, code);
  }
}
