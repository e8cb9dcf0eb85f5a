package io.quorate.it.strain;

/** One gradual fault. Its constructor draws its parameters, and it lasts until its round ends. */
interface Strain {

  /** Starts the strain's clients or limits, and returns a description of its parameters. */
  String start();

  /**
   * Whether the strain has reached the nodes. Without this, a round could pass by doing nothing.
   */
  boolean hasTakenEffect();

  /** Removes the strain's data, once the round has been checked. */
  default void cleanUp() {}
}
