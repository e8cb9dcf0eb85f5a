package io.quorate.admin;

import io.quorate.client.call.ErrorCodes;
import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.Advice;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import java.net.ProxySelector;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/**
 * A command that sends one administrative request, and prints the node's JSON. If the response is
 * lost, only the operator can decide whether to repeat the request.
 */
abstract class AdminCommand implements Subcommand {

  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(10);

  /** How long after a node's own timeout its response may arrive. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;
  private static final int MAX_REDIRECTS = 5;
  private static final Duration REDIRECT_TIMEOUT = Duration.ofSeconds(2);

  @Mixin ClusterOptions cluster = new ClusterOptions();
  @Mixin TimeoutOption timeout;

  /** Accepted as by other commands, although the output is always JSON. */
  @Mixin JsonOption json = new JsonOption();

  AdminCommand(String defaultTimeout) {
    timeout = new TimeoutOption(defaultTimeout, Duration.ofHours(1));
  }

  /** The nodes in the positional argument, or else those of the options. */
  final List<NodeUrl> nodes(@Nullable String argument, Terminal terminal) throws CommandException {
    if (argument != null && cluster.hasUrlFlag()) {
      throw CommandException.badUsage(
          "got both the URL '" + argument + "' and --url; give one of them");
    }
    return argument == null ? cluster.urls(terminal) : ClusterOptions.parseUrls("URL", argument);
  }

  private Transport newTransport(Terminal terminal) throws CommandException {
    return new Transport(cluster.credentials(terminal).forClient(), ProxySelector.getDefault());
  }

  /** Sends the request to exactly this node. */
  final int sendTo(NodeUrl given, Request request, Terminal terminal)
      throws CommandException, IOException {
    try (Transport transport = newTransport(terminal)) {
      NodeUrl node = followRedirects(transport, given);
      return print(node, request, send(transport, node, request), terminal);
    }
  }

  /** Sends the request to the leader, through a follower if the leader is out of reach. */
  final int sendToLeader(List<NodeUrl> given, Request request, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Duration searchTimeout = Collections.min(List.of(SEARCH_TIMEOUT, timeout.get().plusSeconds(2)));
    try (Transport transport = newTransport(terminal)) {
      List<NodeUrl> nodes =
          given.size() == 1 ? List.of(followRedirects(transport, given.get(0))) : given;
      LeaderSearch.Result found = new Router(transport, nodes).search(searchTimeout);
      NodeUrl node = best(found, request);
      Response response = send(transport, node, request);
      if (response.isProblem() && (response.status() == 307 || response.status() == 401)) {
        // Nothing was applied. No node forwards the rights of a client certificate, so wait longer
        // for the leader itself.
        found = LeaderSearch.run(transport, nodes, searchTimeout);
        node = best(found, request);
        response = send(transport, node, request);
      }
      boolean leaderLacksLease =
          found.leader() == null && found.others().stream().anyMatch(NodeReport::isLeader);
      if (leaderLacksLease && response.status() == 200 && !isChange(request)) {
        terminal.err().println("the leader has no read lease, so this may be out of date");
      }
      return print(node, request, response, terminal);
    }
  }

  @Override
  public final boolean printsJson() {
    return json.isSet();
  }

  /**
   * Where a proxy at this URL sends its clients, as from HTTP to HTTPS. No node redirects its
   * status.
   */
  private static NodeUrl followRedirects(Transport transport, NodeUrl given)
      throws CommandException {
    NodeUrl node = given;
    try {
      for (int i = 0; i < MAX_REDIRECTS; i++) {
        Response response =
            transport.sendAnonymously(node, Request.get(Route.STATUS.path()), REDIRECT_TIMEOUT);
        String location = response.header("Location");
        String absolute =
            location.startsWith("/") ? node.scheme() + node.authority() + location : location;
        NodeUrl next = NodeUrl.parseWithPath(absolute.replace(Route.STATUS.path(), ""));
        if (next == null
            || (response.status() != 307 && response.status() != 308)
            || !location.endsWith(Route.STATUS.path())) {
          break;
        }
        if (transport.credentials().hasToken() && !isSameServer(node, next)) {
          throw CommandException.failed(
              given
                  + " redirects to "
                  + next
                  + ", and a token goes only to a URL that you give; give that URL if you trust it");
        }
        node = next;
      }
    } catch (IOException failed) {
      // The command's own request reports why.
    }
    return node;
  }

  /** Whether a redirect changes only the path, or goes from HTTP to HTTPS on the default ports. */
  private static boolean isSameServer(NodeUrl from, NodeUrl to) {
    boolean samePort = from.port() == to.port() && from.encrypted() == to.encrypted();
    boolean upgrade = from.port() == HTTP_PORT && to.port() == HTTPS_PORT && to.encrypted();
    return from.host().equalsIgnoreCase(to.host()) && (samePort || upgrade);
  }

  private static NodeUrl best(LeaderSearch.Result found, Request request) throws CommandException {
    NodeReport best = found.best();
    if (best == null) {
      boolean needsAdmin = found.diagnosis() == Diagnosis.UNAUTHORIZED && isChange(request);
      throw CommandException.failed(
          found.describe()
              + (needsAdmin ? "; this needs the role admin" : "")
              + Advice.on(found.diagnosis()));
    }
    return best.url();
  }

  private Response send(Transport transport, NodeUrl node, Request request)
      throws CommandException {
    Duration limit = timeout.get();
    // A read waits for a leader only for the node's shorter default.
    Request timed =
        isChange(request) || timeout.isGiven()
            ? request.withParameter("timeout", Durations.format(limit))
            : request;
    try {
      return transport.send(
          node, timed.withHeader("Follower-Writes", "forward"), limit.plus(GRACE));
    } catch (IOException failed) {
      String outcome = failed instanceof NotSentException ? "" : unknownOutcome(request);
      throw CommandException.failed(
          Diagnosis.describe(node, failed) + outcome + Advice.on(Diagnosis.of(failed)));
    }
  }

  private static int print(NodeUrl node, Request request, Response response, Terminal terminal)
      throws CommandException, IOException {
    JsonObject body = response.json();
    // Every administrative result names its epoch.
    if (response.status() == 200 && body.getLong("epoch", -1) >= 0) {
      terminal.println(response.text());
      return ExitStatus.OK;
    }
    if (response.isProblem() && (!isChange(request) || body.has("outcome"))) {
      String outcome =
          body.getString("outcome", "").equals("unknown") ? unknownOutcome(request) : "";
      throw new CommandException(
          response.status() == 400 ? ExitStatus.BAD_USAGE : ExitStatus.FAILED,
          response.describe() + outcome + Advice.on(Diagnosis.of(response)),
          ErrorCodes.of(response));
    }
    throw CommandException.failed(
        node
            + " responded with "
            + response.describe()
            + "; that is not a node's response"
            + unknownOutcome(request)
            + Advice.on(Diagnosis.NOT_A_NODE));
  }

  private static boolean isChange(Request request) {
    return request.method().equals("POST");
  }

  private static String unknownOutcome(Request request) {
    return isChange(request) ? "; the outcome is unknown" : "";
  }
}
