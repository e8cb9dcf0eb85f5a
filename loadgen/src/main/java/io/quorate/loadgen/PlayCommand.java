package io.quorate.loadgen;

import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.play.Play;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a cluster to play with, until the user stops it. */
@Command(
    description = {
      "Runs a cluster with a little traffic, and opens its page. There you can pause, kill and"
          + " restart nodes, cut links and wipe disks, while a checker verifies every response."
          + " The data is deleted when you stop it with Ctrl-C.",
      ""
    })
final class PlayCommand extends LoadCommand {

  private static final int MAX_PORT = 65_535;

  /** Long enough that fsync, a cold JVM and a browser on the same machine hardly add to it. */
  private static final DelayRange DELAY = new DelayRange(0, 200);

  @Mixin private final TopologyFlags links = new TopologyFlags();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "the first port, for the page (default ${DEFAULT-VALUE}); the nodes take the next free"
              + " ones. 0: any free ports")
  private String port = "8079";

  @Option(names = "--no-browser", description = "only print the page's URL")
  private boolean noBrowser;

  @Override
  protected int call(Terminal terminal) throws CommandException {

    return Play.run(
        links.read(DELAY), Flags.integer("--port", port, 0, MAX_PORT), !noBrowser, context());
  }
}
