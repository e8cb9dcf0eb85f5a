package io.quorate.admin;

import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Lists or changes the members of a cluster.",
      "With --add and --remove, the new node replaces the old one.",
      "Exit status: 0 on success, 1 if the change was refused or timed out."
    })
final class MembersCommand extends AdminCommand {

  @Parameters(arity = "0..1", paramLabel = "URL", description = "any node, instead of --url")
  private @Nullable String url;

  @Option(
      names = "--add",
      paramLabel = "URL",
      description = "URL at which the other nodes reach the new node, which must be running")
  private @Nullable String add;

  @Option(names = "--remove", paramLabel = "NODE", description = "id or URL of the node to remove")
  private @Nullable String remove;

  MembersCommand() {
    super("60s");
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    Request request =
        Request.of(add == null && remove == null ? "GET" : "POST", Route.MEMBERS.path());
    if (add != null) {
      request = request.withParameter("add", add);
    }
    if (remove != null) {
      request = request.withParameter("remove", remove);
    }
    return sendToLeader(nodes(url, terminal), request, terminal);
  }
}
