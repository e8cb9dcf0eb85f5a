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
    super(variable.name() + ": got \"" + oneLine(got) + "\"; takes " + accepts);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }
}
