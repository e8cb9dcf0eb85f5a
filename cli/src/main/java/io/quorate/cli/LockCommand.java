package io.quorate.cli;

import io.quorate.cli.job.Job;
import io.quorate.client.FencedLock;
import io.quorate.client.LockLostException;
import io.quorate.client.QuorateClient;
import io.quorate.client.call.ErrorCodes;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    showEndOfOptionsDelimiterInUsageHelp = true,
    description = {
      "Runs CMD while it holds the lock NAME, and returns the status of CMD. Waiters get the lock in order.",
      "CMD gets a fencing token in QUORATE_FENCING_TOKEN. If the lock is lost, CMD is stopped, and the status is 6."
    })
final class LockCommand extends WriteCommand {
  /** Makes the positional parameter after NAME end the options, so that CMD keeps its own. */
  static final class StopAtCommand implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec spec, ArgSpec name, Map<String, Object> info) {
      spec.parser().stopAtPositional(true);
      return false;
    }
  }

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      preprocessor = StopAtCommand.class,
      description = "the key that represents the lock")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "CMD",
      description = "a program; everything after it is passed to it")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "how long the lock outlasts a holder that has failed (default: 15s)")
  private Duration ttl = Duration.ofSeconds(15);

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      description =
          "give up with status 4 if others hold the lock this long; 0s tries once (default: never)")
  private Duration wait = Duration.ofDays(Integer.MAX_VALUE);

  @Option(
      names = "--value",
      paramLabel = "TEXT",
      description = "text that tells others who holds the lock, such as this machine's address")
  private String value = "";

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, InterruptedException {
    int status = 0;
    try (Job job = new Job(command, ttl);
        FencedLock lock = acquire(client)) {
      Job.Outcome outcome =
          job.run(Map.of("QUORATE_FENCING_TOKEN", Long.toString(lock.token())), lock::remaining);
      if (outcome instanceof Job.Stopped stopped) {
        String survivors = stopped.complete() ? "" : ", and whether it has left processes running";
        throw new CommandException(ExitStatus.LOCK_LOST, describeLoss() + survivors);
      }
      status = ((Job.Exited) outcome).status();
    } catch (LockLostException foundByRelease) {
      if (status == 0) {
        throw new CommandException(ExitStatus.LOCK_LOST, describeLoss());
      }
      // The command has failed by itself, and its status says how.
      terminal.err().println("warning: " + describeLoss());
    } catch (IOException unstartable) {
      throw new CommandException(
          ExitStatus.CANNOT_RUN, Formats.visible(String.valueOf(unstartable.getMessage())));
    }
    return status;
  }

  private String describeLoss() {
    return "the lock "
        + Formats.visible(name)
        + " was lost while the command ran; check what it has done";
  }

  private FencedLock acquire(QuorateClient client) throws CommandException, InterruptedException {
    String held =
        "the lock "
            + Formats.visible(name)
            + " is held, or the key has another use; try again later";
    return client
        .tryLock(name, value, ttl, wait, quorum.get())
        .orElseThrow(
            () ->
                new CommandException(
                    ExitStatus.CONDITION_FAILED, held, ErrorCodes.CONDITION_UNMET));
  }
}
