package io.quorate.mutant.negation;

import java.util.BitSet;

/**
 * Every condition of the instrumented code passes through {@link #evaluate}, so that one
 * compilation and one warm JVM serve all mutants. The state is static, and so one check runs at a
 * time.
 */
public final class ConditionSwitch {

  /** The number of no condition, for a run of the unchanged code. */
  static final int NONE = -1;

  private static int negated = NONE;
  private static long stepLimit = Long.MAX_VALUE;
  private static long steps;
  private static BitSet reached = new BitSet();

  private ConditionSwitch() {}

  /**
   * What a check did.
   *
   * @param steps how many conditions it evaluated
   * @param reached the numbers of these conditions; recorded only if none was negated
   */
  record Run(boolean passed, long steps, BitSet reached) {}

  /** Called by the instrumented code with each condition's number and value. */
  public static boolean evaluate(int condition, boolean value) {
    if (++steps > stepLimit) {
      throw new IllegalStateException("endless loop");
    }
    if (negated == NONE) {
      reached.set(condition);
    }
    return value != (condition == negated);
  }

  /** Runs a check with one condition negated. Beyond the step limit, the check fails. */
  static Run run(Check check, int condition, long maxSteps) {
    negated = condition;
    stepLimit = maxSteps;
    steps = 0;
    reached = new BitSet();
    boolean passed;
    try {
      passed = check.passes().getAsBoolean();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError failure) {
      passed = false;
    }
    return new Run(passed && steps <= maxSteps, steps, reached);
  }
}
