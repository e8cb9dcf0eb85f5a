package io.quorate.it.support.container;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Skips container tests if there is no engine, and prints the reason once. With {@code
 * -Dit.docker=required}, the first such test class fails instead.
 */
public final class EngineCondition implements ExecutionCondition, BeforeAllCallback {

  private static final AtomicBoolean REPORTED = new AtomicBoolean();

  /** What to do with a test. */
  public enum Verdict {
    RUN,
    SKIP,
    FAIL
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    boolean required = isRequired();
    Optional<String> unavailable = ContainerEngine.unavailableReason();
    boolean decidedPerMethod =
        context.getTestMethod().isEmpty()
            && context.getTestInstanceLifecycle().orElse(Lifecycle.PER_METHOD)
                == Lifecycle.PER_METHOD;
    if (decidedPerMethod || unavailable.isEmpty()) {
      return ConditionEvaluationResult.enabled("no precondition is missing");
    }
    return switch (verdict(unavailable, required)) {
      case RUN, FAIL -> ConditionEvaluationResult.enabled("an engine is required");
      case SKIP -> {
        String line = "tests on containers are skipped: " + unavailable.get();
        if (REPORTED.compareAndSet(false, true)) {
          System.out.println(line);
        }
        yield ConditionEvaluationResult.disabled(line);
      }
    };
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Optional<String> unavailable = ContainerEngine.unavailableReason();
    if (verdict(unavailable, isRequired()) == Verdict.FAIL) {
      String line = "-Dit.docker=required, but " + unavailable.orElseThrow();
      if (REPORTED.compareAndSet(false, true)) {
        AssertionError failure = new AssertionError(line);
        failure.setStackTrace(new StackTraceElement[0]);
        throw failure;
      }
      throw new TestAbortedException(line);
    }
  }

  public static boolean isRequired() {
    return isRequired(System.getProperty("it.docker", ""));
  }

  /**
   * @throws IllegalArgumentException if the value is invalid; the message lists the valid ones
   */
  static boolean isRequired(String text) {
    return switch (text) {
      case "required" -> true;
      case "", "optional" -> false;
      default ->
          throw new IllegalArgumentException(
              "it.docker: got '" + text + "', takes required or optional");
    };
  }

  public static Verdict verdict(Optional<String> unavailable, boolean required) {
    if (unavailable.isEmpty()) {
      return Verdict.RUN;
    }
    return required ? Verdict.FAIL : Verdict.SKIP;
  }
}
