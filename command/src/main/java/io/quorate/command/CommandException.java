package io.quorate.command;

import io.quorate.client.QuorateException;
import org.jspecify.annotations.Nullable;

/** Ends a command with one line for the user, and an exit status. */
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1;

  private final int status;
  private final @Nullable String code;

  public CommandException(int status, String line) {
    this(status, line, null);
  }

  /** For a failure whose cause has an error code. */
  public CommandException(int status, String line, @Nullable String code) {
    super(line);
    this.status = status;
    this.code = code;
  }

  /** For a call of the client that has failed. */
  public static CommandException of(int status, String line, QuorateException failure) {
    return new CommandException(status, line, failure.code().orElse(null));
  }

  /** A flag with an invalid value. */
  public static CommandException flag(String flag, String got, String expected) {
    return badUsage(flag + ": got '" + got + "', takes " + expected);
  }

  /** Any other invalid input. */
  public static CommandException badUsage(String line) {
    return new CommandException(ExitStatus.BAD_USAGE, line);
  }

  /** A command that started and did not succeed. */
  public static CommandException failed(String line) {
    return new CommandException(ExitStatus.FAILED, line);
  }

  public int status() {
    return status;
  }

  /** Null unless a node has named the cause. */
  public @Nullable String code() {
    return code;
  }

  public String line() {
    return String.valueOf(getMessage());
  }
}
