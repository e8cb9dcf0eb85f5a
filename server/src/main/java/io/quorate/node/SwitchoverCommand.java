package io.quorate.node;

import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Transfers leadership from a running leader to a follower. */
@Command(
    description =
        "Transfers leadership from the leader at LEADER_URL to a follower. Exit status: 0 if"
            + " the follower leads, 1 if the old leader still does.")
final class SwitchoverCommand implements Subcommand {

  @Parameters(index = "0", paramLabel = "LEADER_URL", description = "where the leader listens")
  private String url = "";

  @Parameters(index = "1", paramLabel = "TO", description = "id or URL of the follower")
  private String to = "";

  @Mixin private TimeoutOption timeout = new TimeoutOption("10s", Duration.ofHours(1));

  @Mixin private ClusterOptions access = new ClusterOptions();

  @Override
  public int run(Terminal terminal) throws CommandException {
    if (to.isEmpty()) {
      throw CommandException.badUsage("TO: got \"\"; takes the id or the URL of a follower");
    }
    return new AdminRequest(url, "/v1/switchover")
        .with("to", to)
        .timeout(timeout)
        .post("LEADER_URL", access, terminal);
  }
}
