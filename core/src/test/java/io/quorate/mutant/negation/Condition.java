package io.quorate.mutant.negation;

/**
 * A boolean expression in a source file.
 *
 * @param name the class, the method and the expression's text, so that edits elsewhere in the file
 *     do not change it; unique, because repetitions are numbered
 * @param start the offset of the expression's first character
 * @param end the offset after its last character
 */
record Condition(String name, String file, long line, int start, int end) {

  @Override
  public String toString() {
    return file + ":" + line + " " + name;
  }
}
