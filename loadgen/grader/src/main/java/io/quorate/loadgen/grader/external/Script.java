package io.quorate.loadgen.grader.external;

import java.util.List;
import java.util.SplittableRandom;

/** The endless writes of one client. The same seed gives the same steps. */
final class Script {
  enum Step {
    /** Puts a new key, which the following steps work on. */
    CREATE,
    /** Overwrites the key, or writes it again after a delete. */
    PUT,
    DELETE
  }

  private final SplittableRandom random;

  /** Every script begins with each operation, so that no seed leaves one out. */
  private static final List<Step> OPENING = List.of(Step.CREATE, Step.PUT, Step.DELETE);

  /** How many steps of the opening have been taken. */
  private int opened;

  Script(SplittableRandom random) {
    this.random = random;
  }

  Step next() {
    Step drawn = Step.values()[random.nextInt(Step.values().length)];
    return isOpening() ? OPENING.get(opened++) : drawn;
  }

  boolean isOpening() {
    return opened < OPENING.size();
  }

  /** Repeats the opening, which shows whether an operation that has failed fails again. */
  void reopen() {
    opened = 0;
  }
}
