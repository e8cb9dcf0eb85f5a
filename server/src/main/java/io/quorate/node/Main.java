package io.quorate.node;

import io.quorate.logging.StandardError;
import io.quorate.replication.api.Fatal;
import org.slf4j.LoggerFactory;

/**
 * The entry point. Runs a node, configured by environment variables, or an administrative command.
 */
public final class Main {

  private static final int EXIT_FAILED = 1;

  private Main() {}

  /**
   * Exits with 0 when the node stopped as requested, 1 when it could not run, and 2 when an
   * argument or a variable is invalid.
   */
  public static void main(String[] arguments) {
    int status = EXIT_FAILED;
    try {
      // Without arguments, skip picocli, which takes a tenth of a second to load.
      status =
          arguments.length == 0 ? NodeLauncher.runUntilStopped() : RootCommand.execute(arguments);
    } catch (Throwable bug) {
      Fatal.check(bug);
      LoggerFactory.getLogger(Main.class).error("the node failed", bug);
    }
    StandardError.INSTANCE.drain();
    System.exit(status);
  }
}
