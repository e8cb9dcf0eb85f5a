package io.quorate.it.upgrade;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the test classes that its arguments name, and prints verdicts for {@link Results}. */
final class JUnitMain implements TestExecutionListener {
  private volatile boolean failed;

  private JUnitMain() {}

  public static void main(String[] classes) {
    JUnitMain listener = new JUnitMain();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(Arrays.stream(classes).map(DiscoverySelectors::selectClass).toList())
                // The tests of a client count threads, and so must not overlap.
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .configurationParameter(
                    "junit.jupiter.execution.timeout.thread.mode.default", "same_thread")
                .build(),
            listener);
    System.exit(listener.failed ? 1 : 0);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String name =
        test.getSource().orElse(null) instanceof MethodSource method
            ? method.getJavaClass().getSimpleName() + "." + method.getMethodName()
            : test.getDisplayName();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      failed = true;
      StringWriter trace = new StringWriter();
      result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
      System.out.print("FAILED " + name + "\n" + trace.toString().indent(4));
    } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
      System.out.println("ok " + name);
    }
  }
}
