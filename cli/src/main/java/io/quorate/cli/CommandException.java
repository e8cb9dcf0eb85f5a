package io.quorate.cli;

/** Ends a command with one line for the user, and an exit status. */
final class CommandException extends Exception {
  private static final long serialVersionUID = 1;

  private final int status;

  CommandException(int status, String line) {
    super(line);
    this.status = status;
  }

  static CommandException badUsage(String line) {
    return new CommandException(ExitStatus.BAD_USAGE, line);
  }

  int status() {
    return status;
  }
}
