package io.quorate.loadgen.grader.external;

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

  /** Whether the client has a key yet. */
  private boolean begun;

  Script(SplittableRandom random) {
    this.random = random;
  }

  Step next() {
    Step drawn = Step.values()[random.nextInt(Step.values().length)];
    Step step = begun ? drawn : Step.CREATE;
    begun = true;
    return step;
  }
}
