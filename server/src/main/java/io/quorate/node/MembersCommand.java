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

/** Lists or changes the members of a cluster. */
@Command(
    name = "members",
    mixinStandardHelpOptions = true,
    description = {
      "Lists or changes the members of the cluster that the node at URL belongs to.",
      "With --add and --remove, the new node replaces the old one.",
      "Exit status: 0 on success, 1 if the change was refused or timed out."
    })
final class MembersCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "URL", description = "any node of the cluster")
  private String url = "";

  @Option(
      names = "--add",
      paramLabel = "URL",
      description = "URL at which the other nodes reach the new node, which must be running")
  private @Nullable String add;

  @Option(names = "--remove", paramLabel = "NODE", description = "id or URL of the node to remove")
  private @Nullable String remove;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "how long the change may take, such as 300s (default 60s)")
  private @Nullable String timeout;

  @Mixin private ConnectionOptions access = new ConnectionOptions();

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    AdminRequest request = new AdminRequest(url, "/v1/members");
    if (add == null && remove == null && timeout != null) {
      throw new ParameterException(line, "--timeout is for --add and --remove");
    }
    if (add == null && remove == null) {
      return request.get("URL", access, line);
    }
    if (add != null) {
      request.with("add", add);
    }
    if (remove != null) {
      request.with("remove", remove);
    }
    return request.timeout(timeout, line).post("URL", access, line);
  }
}
