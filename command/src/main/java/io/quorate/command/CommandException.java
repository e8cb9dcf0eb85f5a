package io.quorate.command;

/** Ends a command with one line for the user, and an exit status. */
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1;

  private final int status;

  public CommandException(int status, String line) {
    super(line);
    this.status = status;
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

  public String line() {
    return String.valueOf(getMessage());
  }
}
