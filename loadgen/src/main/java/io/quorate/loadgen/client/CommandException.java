package io.quorate.loadgen.client;

/** Aborts a command with a one-line message for the user and an exit status. */
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Exit status of a command that ran and did not succeed. */
  public static final int FAILED = 1;

  /** Exit status of a command that got invalid input. */
  public static final int BAD_INPUT = 2;

  private final int exitStatus;

  private CommandException(int exitStatus, String line) {
    super(line);
    this.exitStatus = exitStatus;
  }

  /** A flag with an invalid value. */
  public static CommandException flag(String flag, String got, String expected) {
    return badInput(flag + ": got '" + got + "', takes " + expected);
  }

  /** Any other invalid input. */
  public static CommandException badInput(String line) {
    return new CommandException(BAD_INPUT, line);
  }

  /** A command that started and did not succeed. */
  public static CommandException failed(String line) {
    return new CommandException(FAILED, line);
  }

  /** {@link #FAILED} or {@link #BAD_INPUT}. */
  public int exitStatus() {
    return exitStatus;
  }

  /** The one-line message for the user. */
  public String line() {
    return String.valueOf(getMessage());
  }
}
