package io.quorate.cli.job;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards signals to the processes that have not received them already. Not thread-safe.
 *
 * <p>A signal to the process group, such as Ctrl-C, reaches the job by itself, and many programs
 * skip their cleanup on a second one. Java does not tell how a signal was addressed. So an idle
 * {@code cat} in the group serves as a canary: if the signal has ended it, the whole group was
 * signalled.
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

  /** The exit status of a process that a signal ends. The numbers differ between systems. */
  private static final Map<Signal, Integer> STATUSES = new ConcurrentHashMap<>();

  private @Nullable Process canary = startCanary();

  /** The statuses of canaries whose signals are still to be handled, which happens in any order. */
  private final Set<Integer> canaryStatuses = new HashSet<>();

  /** Replaces the JVM's handlers. Uses reflection, as javac's warning cannot be suppressed. */
  static void intercept(Consumer<Signal> listener) {
    for (Signal signal : Signal.values()) {
      try {
        Class<?> type = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        // Only the interface's one method is ever called.
        InvocationHandler onSignal =
            (proxy, method, arguments) -> {
              listener.accept(signal);
              return null;
            };
        Object handler =
            Proxy.newProxyInstance(
                SignalRelay.class.getClassLoader(), new Class<?>[] {handlerType}, onSignal);
        Object named = type.getConstructor(String.class).newInstance(signal.name());
        STATUSES.put(signal, 128 + (int) type.getMethod("getNumber").invoke(named));
        type.getMethod("handle", type, handlerType).invoke(null, named, handler);
      } catch (ReflectiveOperationException unsupported) {
        // The system lacks the signal, or the signal ends this JVM and the watchdog stops the job.
      }
    }
  }

  void forward(Signal signal, List<ProcessHandle> targets) throws InterruptedException {
    Process previous = canary;
    canary = startCanary();
    // Windows has no cat, and its console sends Ctrl-C to every process.
    boolean toGroup = previous == null ? signal == Signal.INT : wasSignalled(previous, signal);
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
  private boolean wasSignalled(Process previous, Signal signal) throws InterruptedException {
    try {
      previous.getOutputStream().close();
    } catch (IOException dead) {
      // Its status tells why.
    }
    canaryStatuses.add(previous.waitFor());
    return canaryStatuses.remove(STATUSES.get(signal));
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
