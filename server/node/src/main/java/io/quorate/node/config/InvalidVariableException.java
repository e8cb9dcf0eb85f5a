package io.quorate.node.config;

/**
 * A variable has an invalid value. The message is one line with the name, the value, and the
 * accepted values.
 */
public final class InvalidVariableException extends Exception {

  private static final long serialVersionUID = 1;

  public InvalidVariableException(Variable variable, String got) {
    this(
        variable,
        got,
        variable.accepts + (InlineComment.isIn(got) ? "; " + InlineComment.REMEDY : ""));
  }

  InvalidVariableException(Variable variable, String got, String accepts) {
    this(variable.name() + ": got \"" + oneLine(got) + "\"; takes " + accepts);
  }

  private InvalidVariableException(String message) {
    super(message);
  }

  /** The default of a variable does not fit the other variables. */
  static InvalidVariableException unset(Variable variable, String conflict) {
    return new InvalidVariableException(variable.name() + ": is not set, and " + conflict);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }
}
