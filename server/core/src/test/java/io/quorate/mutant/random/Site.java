package io.quorate.mutant.random;

/**
 * A piece of a source file that one mutant changes.
 *
 * @param name the class, the method and the piece's text, so that edits elsewhere in the file do
 *     not change it; unique, because repetitions are numbered
 * @param start the offset of the first character
 * @param end the offset after the last character
 */
record Site(Kind kind, String name, String file, long line, int start, int end) {

  /** What the mutant does there. */
  enum Kind {
    /** Negates a condition. */
    NEGATION,
    /** Skips a statement. */
    DELETION
  }

  @Override
  public String toString() {
    return file + ":" + line + " " + name;
  }
}
