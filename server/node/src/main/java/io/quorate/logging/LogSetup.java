package io.quorate.logging;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Sets up logging to standard error as LOG_FORMAT and LOG_LEVEL say. Logback finds this class as a
 * service. The setup is in code, because parsing a configuration file would double a node's startup
 * time. A Logback configuration file takes precedence if there is one.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_NORMAL_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {

  private static final String OWN_LOGGERS = "io.quorate";
  private static final String AUDIT_LOGGER = "io.quorate.http.access.AuditLog";

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (hasFile(LogSetup.class.getClassLoader())) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    LayoutBase<ILoggingEvent> lines = layout(System.getenv().getOrDefault("LOG_FORMAT", ""));
    lines.setContext(context);
    lines.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setLayout(lines);
    encoder.setCharset(StandardCharsets.UTF_8);
    OutputStreamAppender<ILoggingEvent> stderr = new OutputStreamAppender<>();
    stderr.setContext(context);
    stderr.setName("stderr");
    stderr.setEncoder(encoder);
    stderr.setOutputStream(StandardError.INSTANCE);
    stderr.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(stderr);
    setLevels(context, System.getenv().getOrDefault("LOG_LEVEL", ""));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Falls back to text if the variable is invalid; the node refuses it later, when it reads all
   * variables.
   */
  static LayoutBase<ILoggingEvent> layout(String format) {
    return switch (LogFormat.parse(format).orElse(LogFormat.TEXT)) {
      case TEXT -> new TextLogLayout();
      case JSON -> new JsonLogLayout();
    };
  }

  /** Falls back to INFO, as {@link #layout} does to text. No level turns the audit log off. */
  static void setLevels(LoggerContext context, String name) {
    LogLevel level = LogLevel.parse(name).orElse(LogLevel.INFO);
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    if (level == LogLevel.DEBUG) {
      // The debug output of a library may have the bytes of a request.
      root.setLevel(Level.INFO);
      context.getLogger(OWN_LOGGERS).setLevel(Level.DEBUG);
    } else {
      root.setLevel(Level.toLevel(level.name()));
    }
    context.getLogger(AUDIT_LOGGER).setLevel(Level.INFO);
  }

  static boolean hasFile(ClassLoader loader) {
    return System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
        || Stream.of(ClassicConstants.TEST_AUTOCONFIG_FILE, ClassicConstants.AUTOCONFIG_FILE)
            .anyMatch(file -> loader.getResource(file) != null);
  }
}
