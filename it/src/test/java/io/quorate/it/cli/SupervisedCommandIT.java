package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher waits for {@code diff} and {@code verify}, whose status 1 is a result. */
final class SupervisedCommandIT {
  @TempDir private Path directory;
  private Installation quorate;

  @BeforeEach
  void unpack() throws IOException {
    quorate = new Installation(directory);
    Files.writeString(directory.resolve("keys"), "{\"a\":\"1\"}");
  }

  @Test
  void onlyAResultHasStatusOne() {
    assertThat(quorate.status("quorate diff - /dev/fd/9 <keys 9<keys")).isZero();
    assertThat(quorate.status("echo {} | quorate diff - keys")).isOne();
    assertThat(quorate.status("quorate verify keys <&-")).isOne();

    quorate.set("JAVA_TOOL_OPTIONS", "-Xmx1k");
    assertThat(quorate.status("quorate diff keys keys")).isEqualTo(2);
    assertThat(quorate.status("quorate verify keys")).isEqualTo(2);
  }

  /** Opening the pipe waits until Java reads it, and cat until Java has exited. */
  @ParameterizedTest
  @CsvSource({"TERM, 143", "KILL, 137"})
  void signalToTheLauncherEndsJava(String signal, int status) {
    quorate.set("SIGNAL", signal);
    String script =
        """
        mkfifo input output
        quorate diff input keys >output & launcher=$!
        exec 3<output 4>input
        kill -$SIGNAL $launcher
        cat <&3
        wait $launcher
        """;
    assertThat(quorate.status(script)).isEqualTo(status);
  }
}
