package io.quorate.node;

import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Promotes a follower to leader. */
@Command(
    description =
        "Promotes the follower at URL to leader. Exit status: 0 on success, 1 if refused.")
final class PromoteCommand implements Subcommand {

  @Parameters(paramLabel = "URL", description = "where the follower listens")
  private String url = "";

  @Option(
      names = "--force",
      description = "promote even if too few nodes vote for it: confirmed writes may be lost")
  private boolean force;

  @Mixin private TimeoutOption timeout = new TimeoutOption("30s", Duration.ofHours(1));

  @Mixin private ClusterOptions access = new ClusterOptions();

  @Override
  public int run(Terminal terminal) throws CommandException {
    AdminRequest request = new AdminRequest(url, "/v1/promote");
    if (force) {
      request.with("force", "true");
    }
    return request.timeout(timeout).post("URL", access, terminal);
  }
}
