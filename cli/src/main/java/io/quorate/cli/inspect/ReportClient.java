package io.quorate.cli.inspect;

import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.client.call.ErrorCodes;
import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.MalformedReportException;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Requests reports from one node, and moves to another if that node fails. Prefers the leader, but
 * needs none. Used by one thread.
 */
final class ReportClient {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

  private sealed interface Outcome {}

  private record Received(Response response) implements Outcome {}

  /**
   * A failure that another node may not have.
   *
   * @param temporary whether the same node may succeed soon
   */
  private record Failed(String reason, boolean temporary, @Nullable String code)
      implements Outcome {
    Failed(String reason, boolean temporary) {
      this(reason, temporary, null);
    }
  }

  private final Transport transport;
  private final List<NodeUrl> given;
  private final Duration timeout;
  private final Router router;

  /** The node that served the last request; null if none did. */
  private @Nullable NodeUrl current;

  ReportClient(Transport transport, List<NodeUrl> given, Duration timeout) {
    this.transport = transport;
    this.given = given;
    this.timeout = timeout;
    this.router = new Router(transport, given);
  }

  /**
   * Returns a successful response. Retries until the timeout while nodes are busy or electing.
   *
   * @param requiredField tells the report from a page that a proxy sends in its place
   */
  Response get(Request request, String requiredField)
      throws CommandException, InterruptedException {
    if (current != null && send(current, request, requiredField) instanceof Received received) {
      return received.response();
    }
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      Outcome outcome = sendToAny(request, requiredField, deadlineNanos);
      if (outcome instanceof Received received) {
        return received.response();
      }
      if (outcome instanceof Failed failed && (!failed.temporary() || hasPassed(deadlineNanos))) {
        throw new CommandException(ExitStatus.FAILED, failed.reason(), failed.code());
      }
      Thread.sleep(RETRY_PAUSE.toMillis());
    }
  }

  /** If all nodes fail, returns a temporary failure, or else that of the preferred node. */
  private Outcome sendToAny(Request request, String requiredField, long deadlineNanos)
      throws CommandException, InterruptedException {
    LeaderSearch.Result found = router.search(timeout);
    NodeReport best = found.best();
    if (best == null) {
      return searchFailure(found);
    }
    Outcome outcome = send(best.url(), request, requiredField);
    if (outcome instanceof Received) {
      return outcome;
    }
    if (hasPassed(deadlineNanos) && !best.isLeader() && !best.knowsLeader()) {
      // The node has held the request for a leader, so "does not respond" would mislead.
      return searchFailure(found);
    }
    for (NodeUrl node : alternatives(found, best)) {
      if (hasPassed(deadlineNanos)) {
        break;
      }
      Outcome other = send(node, request, requiredField);
      if (other instanceof Received) {
        return other;
      }
      if (other instanceof Failed failed && failed.temporary()) {
        outcome = failed;
      }
    }
    return outcome;
  }

  private static Failed searchFailure(LeaderSearch.Result found) {
    return new Failed(Formats.visible(found.describe()) + Advice.on(found.diagnosis()), false);
  }

  /** Nodes that have just responded come first. */
  private Set<NodeUrl> alternatives(LeaderSearch.Result found, NodeReport tried)
      throws InterruptedException {
    Set<NodeUrl> nodes = new LinkedHashSet<>();
    found.others().forEach(node -> nodes.add(node.url()));
    router.followersOf(tried).forEach(node -> nodes.add(node.url()));
    nodes.addAll(given);
    nodes.remove(tried.url());
    return nodes;
  }

  /** Throws for a refusal that every node would repeat. */
  private Outcome send(NodeUrl node, Request request, String requiredField)
      throws CommandException {
    current = null;
    Response response;
    try {
      response = transport.send(node, request, timeout);
    } catch (IOException failed) {
      return new Failed(ClusterException.of(node, failed).line(), false);
    }
    if (response.status() == 200 && response.json().has(requiredField)) {
      current = node;
      return new Received(response);
    }
    ClusterException failure = ClusterException.of(node, response);
    String line = Formats.visible(failure.line());
    if (!failure.isRefusal()) {
      return new Failed(line, response.status() >= 500, ErrorCodes.of(response));
    }
    boolean denied = response.status() == 401 || response.status() == 403;
    throw new CommandException(
        denied ? ExitStatus.FAILED : ExitStatus.BAD_USAGE, line, ErrorCodes.of(response));
  }

  static CommandException failure(MalformedReportException malformed) {
    return CommandException.failed(
        "the report is malformed: " + malformed.getMessage() + Advice.on(Diagnosis.NOT_A_NODE));
  }

  private static boolean hasPassed(long deadlineNanos) {
    return System.nanoTime() - deadlineNanos >= 0;
  }
}
