package io.quorate.node;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Promotes a follower to leader. */
@Command(
    name = "promote",
    mixinStandardHelpOptions = true,
    description =
        "Promotes the follower at URL to leader. Exit status: 0 on success, 1 if refused.")
final class PromoteCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "URL", description = "where the follower listens")
  private String url = "";

  @Option(
      names = "--force",
      description = "promote even if too few nodes vote for it: confirmed writes may be lost")
  private boolean force;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "how long the promotion may take, such as 5s (default 30s)")
  private @Nullable String timeout;

  @Mixin private ConnectionOptions access = new ConnectionOptions();

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    AdminRequest request = new AdminRequest(url, "/v1/promote");
    if (force) {
      request.with("force", "true");
    }
    return request.timeout(timeout, line).post("URL", access, line);
  }
}
