package io.quorate.backup.cluster;

import io.quorate.client.call.ErrorCodes;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Response;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request to the cluster has failed. The message is one line for the user. */
public final class ClusterException extends Exception {

  private static final long serialVersionUID = 1;

  private final boolean refused;
  private final @Nullable String code;

  /** A failure that can pass. */
  public ClusterException(String line) {
    this(line, false);
  }

  ClusterException(String line, boolean refused) {
    this(line, refused, null);
  }

  private ClusterException(String line, boolean refused, @Nullable String code) {
    super(line.replaceAll("\\p{Cntrl}+", " "));
    this.refused = refused;
    this.code = code;
  }

  /** For a connection that has failed. */
  public static ClusterException of(NodeUrl node, IOException failure) {
    return new ClusterException(
        Diagnosis.describe(node, failure) + Advice.on(Diagnosis.of(failure)));
  }

  /** For a response that is not the expected one. */
  public static ClusterException of(NodeUrl node, Response response) {
    String detail = response.describe();
    if (!response.isProblem()) {
      return new ClusterException(
          node + " responded with " + detail + Advice.on(Diagnosis.NOT_A_NODE));
    }
    String code = ErrorCodes.of(response);
    return switch (response.status()) {
      case 400, 414 -> new ClusterException(detail, true, code);
      case 401 -> new ClusterException(detail + Advice.on(Diagnosis.UNAUTHORIZED), true, code);
      case 403 -> new ClusterException("permission denied: " + detail, true, code);
      default -> new ClusterException(node + " is unavailable: " + detail, false, code);
    };
  }

  /** Whether a retry with the same settings and credentials would fail too. */
  public boolean isRefusal() {
    return refused;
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
