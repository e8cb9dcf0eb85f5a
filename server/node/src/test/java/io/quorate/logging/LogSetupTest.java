package io.quorate.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.quorate.http.access.AuditLog;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogSetupTest {

  private final LoggerContext context = new LoggerContext();

  @Test
  void logGoesToStandardErrorAtInfoLevel() {
    assertThat(new LogSetup().configure(context))
        .isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    assertThat(root.getLevel()).isEqualTo(Level.INFO);
    assertThat(root.getAppender("stderr").isStarted()).isTrue();
  }

  @Test
  void logbackConfigurationFileIsDetected(@TempDir Path directory) throws Exception {
    Files.createFile(directory.resolve("logback.xml"));
    try (URLClassLoader found = new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
      assertThat(LogSetup.hasFile(found)).isTrue();
    }
    assertThat(LogSetup.hasFile(LogSetup.class.getClassLoader())).isFalse();
  }

  @Test
  void environmentChoosesTheLogFormat() {
    assertThat(LogSetup.layout("")).isInstanceOf(TextLogLayout.class);
    assertThat(LogSetup.layout("TEXT")).isInstanceOf(TextLogLayout.class);
    assertThat(LogSetup.layout("json")).isInstanceOf(JsonLogLayout.class);
  }

  @Test
  void invalidFormatIsRefusedWithTheOtherVariables() {
    assertThat(LogSetup.layout("xml")).isInstanceOf(TextLogLayout.class);
    assertThatThrownBy(() -> NodeConfig.read(environment("xml")))
        .hasMessage("LOG_FORMAT: got \"xml\"; takes text or json");
  }

  @ParameterizedTest
  @CsvSource({"'', INFO, INFO", "Debug, DEBUG, INFO", "warn, WARN, WARN", "error, ERROR, ERROR"})
  void levelNeverTurnsOnTheDebugOutputOfLibrariesOrTurnsOffTheAuditLog(
      String name, String own, String libraries) {
    LogSetup.setLevels(context, name);
    assertThat(context.getLogger(NodeConfig.class).getEffectiveLevel()).hasToString(own);
    assertThat(context.getLogger("io.netty").getEffectiveLevel()).hasToString(libraries);
    assertThat(context.getLogger(AuditLog.class).isInfoEnabled()).isTrue();
  }

  @Test
  void unknownLevelGetsAWarningAndKeepsNoNodeFromStarting() throws Exception {
    NodeConfig.read(new Environment(Map.of("ROLE", "leader", "LOG_LEVEL", "loud")));
    LogSetup.setLevels(context, "loud");

    assertThat(context.getLogger(NodeConfig.class).getEffectiveLevel()).hasToString("INFO");
    assertThat(LogLevel.warning("loud"))
        .hasValue("LOG_LEVEL is \"loud\", so info applies; it takes debug, info, warn or error");
    assertThat(LogLevel.warning("warn")).isEmpty();
    assertThat(LogLevel.warning("")).isEmpty();
  }

  private static Environment environment(String format) {
    return new Environment(Map.of("LOG_FORMAT", format));
  }

  @Test
  void lineShowsTimeLevelShortLoggerNameAndMessage() {
    assertThat(line(Level.INFO, null))
        .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S+ INFO  Sender a 1\\R");
    assertThat(line(Level.ERROR, null)).contains(" ERROR Sender a 1");
  }

  @Test
  void stackTraceFollowsItsLine() {
    assertThat(line(Level.WARN, new IllegalStateException("broken")))
        .containsPattern("a 1\\R\\S*IllegalStateException: broken\\R\\s+at ");
  }

  private String line(Level level, @Nullable Throwable thrown) {
    Logger logger = context.getLogger("some.place.Sender");
    LoggingEvent event =
        new LoggingEvent("caller", logger, level, "a {}", thrown, new Object[] {1});
    return new TextLogLayout().doLayout(event);
  }
}
