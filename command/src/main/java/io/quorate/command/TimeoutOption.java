package io.quorate.command;

import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --timeout}. Each command has its own default and maximum. */
public final class TimeoutOption {
  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "how long a request may take, such as 250ms or 2m (default: ${DEFAULT-VALUE})")
  private String text;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private final Duration max;

  public TimeoutOption(String defaultValue, Duration max) {
    this.text = defaultValue;
    this.max = max;
  }

  public boolean isGiven() {
    return command.commandLine().getParseResult().hasMatchedOption("--timeout");
  }

  public Duration get() throws CommandException {
    return Durations.parse("--timeout", text, max);
  }
}
