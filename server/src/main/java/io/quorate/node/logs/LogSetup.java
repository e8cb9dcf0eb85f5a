package io.quorate.node.logs;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.quorate.logging.StandardError;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.LogFormat;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Sets up logging to standard error at level INFO. Logback finds this class as a service. The setup
 * is in code, because parsing a configuration file would double a node's startup time. A Logback
 * configuration file takes precedence if there is one.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_NORMAL_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (hasFile(LogSetup.class.getClassLoader())) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    EncoderBase<ILoggingEvent> lines = encoder(new Environment(System.getenv()));
    lines.setContext(context);
    lines.start();
    OutputStreamAppender<ILoggingEvent> stderr = new OutputStreamAppender<>();
    stderr.setContext(context);
    stderr.setName("stderr");
    stderr.setEncoder(lines);
    stderr.setOutputStream(StandardError.INSTANCE);
    stderr.start();
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.INFO);
    root.addAppender(stderr);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Falls back to text if the variable is invalid; the node refuses it later, when it reads all
   * variables.
   */
  static EncoderBase<ILoggingEvent> encoder(Environment environment) {
    try {
      return switch (LogFormat.read(environment)) {
        case TEXT -> new TextLogEncoder();
        case JSON -> new JsonLogEncoder();
      };
    } catch (InvalidVariableException refusedLater) {
      return new TextLogEncoder();
    }
  }

  static boolean hasFile(ClassLoader loader) {
    return System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
        || Stream.of(ClassicConstants.TEST_AUTOCONFIG_FILE, ClassicConstants.AUTOCONFIG_FILE)
            .anyMatch(file -> loader.getResource(file) != null);
  }
}
