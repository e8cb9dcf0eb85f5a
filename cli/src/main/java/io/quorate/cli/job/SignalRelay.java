package io.quorate.cli.job;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards signals to the processes that have not received them already. Not thread-safe.
 *
 * <p>A signal to the process group, such as Ctrl-C, reaches the job by itself, and many programs
 * skip their cleanup on a second one. Java does not tell how a signal was addressed. So an idle
 * {@code cat} in the group serves as a canary: if it has died, the whole group was signalled.
 */
final class SignalRelay implements AutoCloseable {
  /** The signals to forward. The JVM reserves SIGQUIT for thread dumps. */
  enum Signal {
    HUP,
    INT,
    TERM,
    USR1,
    USR2,
    ALRM
  }

  private @Nullable Process canary = startCanary();

  /** Replaces the JVM's handlers. Uses reflection, as javac's warning cannot be suppressed. */
  static void intercept(Consumer<Signal> listener) {
    for (Signal signal : Signal.values()) {
      try {
        Class<?> type = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        Consumer<Object> handler = unused -> listener.accept(signal);
        MethodHandle accept =
            MethodHandles.publicLookup()
                .findVirtual(
                    Consumer.class, "accept", MethodType.methodType(void.class, Object.class));
        type.getMethod("handle", type, handlerType)
            .invoke(
                null,
                type.getConstructor(String.class).newInstance(signal.name()),
                MethodHandleProxies.asInterfaceInstance(handlerType, accept.bindTo(handler)));
      } catch (ReflectiveOperationException unsupported) {
        // The system lacks the signal, or the signal ends this JVM and the watchdog stops the job.
      }
    }
  }

  void forward(Signal signal, List<ProcessHandle> targets) throws InterruptedException {
    Process previous = canary;
    canary = startCanary();
    // Windows has no cat, and its console sends Ctrl-C to every process.
    boolean toGroup = previous == null ? signal == Signal.INT : wasSignalled(previous);
    Stream<ProcessHandle> missed =
        targets.stream().filter(target -> !toGroup || !ProcessTree.isInOwnGroup(target));
    if (signal == Signal.TERM) {
      missed.forEach(ProcessHandle::destroy);
    } else {
      Programs.run(
          Stream.of("/bin/sh", "-c", "kill -s \"$@\"", "sh", signal.name()),
          missed.map(target -> Long.toString(target.pid())));
    }
  }

  /** Ends the canary's input. A pending signal takes effect before the canary can exit. */
  private static boolean wasSignalled(Process canary) throws InterruptedException {
    try {
      canary.getOutputStream().close();
      return canary.waitFor() != 0;
    } catch (IOException dead) {
      return true;
    }
  }

  private static @Nullable Process startCanary() {
    try {
      return new ProcessBuilder("cat").start();
    } catch (IOException missing) {
      return null;
    }
  }

  @Override
  public void close() {
    if (canary != null) {
      canary.destroyForcibly();
    }
  }
}
