package io.quorate.logging;

import ch.qos.logback.core.Context;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * The node id and epoch that are added to each log event.
 *
 * @param node id of the node
 * @param epoch the node's current epoch, 0 before the first; must be thread-safe
 */
public record NodeLogContext(String node, LongSupplier epoch) {

  private static final String KEY = NodeLogContext.class.getName();

  /** Adds this context to every later event of this process. */
  public void install() {
    ILoggerFactory factory = LoggerFactory.getILoggerFactory();
    if (factory instanceof Context context) {
      context.putObject(KEY, this);
    }
  }

  /** Null before {@link #install} was called. */
  static @Nullable NodeLogContext of(@Nullable Context context) {
    return context != null && context.getObject(KEY) instanceof NodeLogContext facts ? facts : null;
  }
}
