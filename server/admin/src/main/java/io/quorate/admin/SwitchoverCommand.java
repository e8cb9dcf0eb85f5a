package io.quorate.admin;

import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Transfers leadership to a follower. Exit status: 0 if the follower leads, 1 if refused or timed out.")
final class SwitchoverCommand extends AdminCommand {

  @Parameters(
      index = "0..1",
      arity = "1..2",
      paramLabel = "[URL] TO",
      hideParamSyntax = true,
      description = "URL is any node, instead of --url; TO is the id or URL of the follower")
  private List<String> arguments = new ArrayList<>();

  SwitchoverCommand() {
    super("10s");
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    String url = arguments.size() > 1 ? arguments.get(0) : null;
    String to = arguments.get(arguments.size() - 1);
    if (to.isEmpty()) {
      throw CommandException.badUsage("TO: got \"\"; takes the id or the URL of a follower");
    }
    if (url == null && !cluster.hasUrl(terminal) && to.contains("://")) {
      throw CommandException.badUsage(
          "'" + to + "' could be URL or TO; give both, or name the cluster with --url");
    }
    Request request = Request.of("POST", Route.SWITCHOVER.path()).withParameter("to", to);
    return sendToLeader(nodes(url, terminal), request, terminal);
  }
}
