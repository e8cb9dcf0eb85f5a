package io.quorate.admin;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Promotes a follower to leader. Takes exactly one URL, and has no default. Exit status: 0 on success, 1 if refused.")
final class PromoteCommand extends AdminCommand {

  @Parameters(arity = "0..1", paramLabel = "URL", description = "the follower, instead of --url")
  private @Nullable String url;

  @Option(
      names = "--force",
      description = "promote even if too few nodes vote for it: confirmed writes may be lost")
  private boolean force;

  PromoteCommand() {
    super("30s");
  }

  @Override
  public void configure(CommandLine line) {
    ClusterOptions.describeUrl(line, "the follower (default: QUORATE_URL)");
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    List<NodeUrl> nodes =
        url != null || cluster.hasUrl(terminal) ? nodes(url, terminal) : List.of();
    if (nodes.size() != 1) {
      throw CommandException.badUsage(
          "URL: got " + nodes.size() + " nodes; takes the URL of the one follower to promote");
    }
    Request request = Request.of("POST", Route.PROMOTE.path());
    return sendTo(nodes.get(0), force ? request.withParameter("force", "true") : request, terminal);
  }
}
