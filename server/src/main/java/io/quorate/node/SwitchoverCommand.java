package io.quorate.node;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Transfers leadership from a running leader to a follower. */
@Command(
    name = "switchover",
    mixinStandardHelpOptions = true,
    description =
        "Transfers leadership from the leader at LEADER_URL to a follower. Exit status: 0 if"
            + " the follower leads, 1 if the old leader still does.")
final class SwitchoverCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "LEADER_URL", description = "where the leader listens")
  private String url = "";

  @Parameters(index = "1", paramLabel = "TO", description = "id or URL of the follower")
  private String to = "";

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "how long the switchover may take, such as 5s (default 10s)")
  private @Nullable String timeout;

  @Mixin private ConnectionOptions access = new ConnectionOptions();

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    if (to.isEmpty()) {
      throw new ParameterException(line, "TO: got \"\"; takes the id or the URL of a follower");
    }
    return new AdminRequest(url, "/v1/switchover")
        .with("to", to)
        .timeout(timeout, line)
        .post("LEADER_URL", access, line);
  }
}
