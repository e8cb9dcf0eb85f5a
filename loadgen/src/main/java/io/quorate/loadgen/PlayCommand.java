package io.quorate.loadgen;

import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.load.Flags;
import io.quorate.loadgen.play.Play;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a cluster to play with, until the user stops it. */
@Command(
    name = "play",
    description = {
      "Runs a cluster with a little traffic, and opens its page. There you can pause, kill and"
          + " restart nodes, cut links and wipe disks, while a checker verifies every response."
          + " The data is deleted when you stop it with Ctrl-C.",
      ""
    })
final class PlayCommand implements Callable<Integer> {

  private static final int MAX_PORT = 65_535;

  /** Long enough that fsync, a cold JVM and a browser on the same machine hardly add to it. */
  private static final DelayRange DELAY = new DelayRange(0, 200);

  private final CommandContext context;

  @Mixin private final TopologyFlags links = new TopologyFlags();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "the page's port (default ${DEFAULT-VALUE}); 0: any free port")
  private String port = "8079";

  @Option(names = "--no-browser", description = "only print the page's URL")
  private boolean noBrowser;

  PlayCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {

    return Play.run(
        links.read(DELAY), Flags.integer("--port", port, 0, MAX_PORT), !noBrowser, context);
  }
}
