package io.quorate.node;

import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists or changes the members of a cluster. */
@Command(
    description = {
      "Lists or changes the members of the cluster that the node at URL belongs to.",
      "With --add and --remove, the new node replaces the old one.",
      "Exit status: 0 on success, 1 if the change was refused or timed out."
    })
final class MembersCommand implements Subcommand {

  @Parameters(paramLabel = "URL", description = "any node of the cluster")
  private String url = "";

  @Option(
      names = "--add",
      paramLabel = "URL",
      description = "URL at which the other nodes reach the new node, which must be running")
  private @Nullable String add;

  @Option(names = "--remove", paramLabel = "NODE", description = "id or URL of the node to remove")
  private @Nullable String remove;

  @Mixin private TimeoutOption timeout = new TimeoutOption("60s", Duration.ofHours(1));

  @Mixin private ClusterOptions access = new ClusterOptions();

  @Override
  public int run(Terminal terminal) throws CommandException {
    AdminRequest request = new AdminRequest(url, "/v1/members");
    if (add == null && remove == null && timeout.isGiven()) {
      throw CommandException.badUsage("--timeout is for --add and --remove");
    }
    if (add == null && remove == null) {
      return request.get("URL", access, terminal);
    }
    if (add != null) {
      request.with("add", add);
    }
    if (remove != null) {
      request.with("remove", remove);
    }
    return request.timeout(timeout).post("URL", access, terminal);
  }
}
