package io.quorate.cli;

import io.quorate.client.FencedLock;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    showEndOfOptionsDelimiterInUsageHelp = true,
    description = {
      "Runs CMD while it holds the lock NAME, and returns the status of CMD.",
      "CMD gets a fencing token in QUORATE_FENCING_TOKEN. If the lock is lost, CMD is stopped, and the status is 6."
    })
final class LockCommand extends WriteCommand {
  /**
   * The client reports a loss a tenth of the time to live early. Half of that is for CMD to stop by
   * itself.
   */
  private static final int GRACE_DIVISOR = 20;

  @Parameters(index = "0", paramLabel = "NAME", description = "the key that represents the lock")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "CMD",
      description = "a program and its arguments")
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

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, InterruptedException {
    String shown = Formats.escaped(name);
    Optional<FencedLock> acquired = client.tryLock(name, ttl, wait, quorum.get());
    if (acquired.isEmpty()) {
      throw new CommandException(
          ExitStatus.CONDITION_FAILED,
          "the lock " + shown + " is held, or the key has another use; try again later");
    }
    CompletableFuture<Void> signalled = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (FencedLock lock = acquired.get()) {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  () -> {
                    signalled.complete(null);
                    released.join();
                  }));
      return supervise(start(lock), lock, signalled);
    } finally {
      released.complete(null);
    }
  }

  /** Returns once nothing runs any more that the lock has to cover. */
  private int supervise(ChildProcess child, FencedLock lock, CompletableFuture<Void> signalled)
      throws CommandException, InterruptedException {
    child.awaitExitOr(CompletableFuture.anyOf(lock.ended(), signalled));
    if (child.isAlive() || child.wasSignalled() || signalled.isDone() || !lock.isHeld()) {
      child.terminate();
      // While the lock is still renewed, CMD can take longer to stop.
      child.awaitAll(ttl, lock::isHeld);
      child.awaitAll(ttl.dividedBy(GRACE_DIVISOR), () -> true);
      child.kill();
    }
    if (!lock.isHeld()) {
      throw new CommandException(
          ExitStatus.LOCK_LOST,
          "the lock "
              + Formats.escaped(name)
              + " was lost while the command ran; check what it has done");
    }
    return child.status();
  }

  private ChildProcess start(FencedLock lock) throws CommandException {
    try {
      return new ChildProcess(
          command, Map.of("QUORATE_FENCING_TOKEN", Long.toString(lock.token())));
    } catch (IOException unstartable) {
      throw new CommandException(
          ExitStatus.CANNOT_RUN, Formats.escaped(String.valueOf(unstartable.getMessage())));
    }
  }
}
