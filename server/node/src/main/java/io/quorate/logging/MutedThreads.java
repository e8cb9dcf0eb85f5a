package io.quorate.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Drops the log events of some threads, whatever levels and appenders are configured. */
public final class MutedThreads extends TurboFilter implements AutoCloseable {
  private final String namePrefix;
  private final String exemptLogger;

  /** Mutes all threads whose name has this prefix, except for one logger, until {@link #close}. */
  public MutedThreads(String namePrefix, String exemptLogger) {
    this.exemptLogger = exemptLogger;
    this.namePrefix = namePrefix;
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.addTurboFilter(this);
    }
  }

  @Override
  public void close() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.getTurboFilterList().remove(this);
    }
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    boolean muted =
        Thread.currentThread().getName().startsWith(namePrefix)
            && !logger.getName().equals(exemptLogger);
    return muted ? FilterReply.DENY : FilterReply.NEUTRAL;
  }
}
