package io.quorate.it.support.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;

/**
 * A finished command that ran in the test's JVM, which saves the start of another.
 *
 * @param out its standard output
 * @param err its standard error
 */
public record CommandRun(int exitStatus, String out, String err) {
  public static CommandRun of(Map<String, String> variables, String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            InputStream.nullInputStream(), out, new PrintStream(err, true, UTF_8), variables);
    int status = CommandRunner.run("help", terminal, arguments);
    return new CommandRun(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  /** Standard output followed by standard error. Fails unless the command had this status. */
  public String printedWith(int expectedStatus) {
    assertThat(exitStatus).as("%s", this).isEqualTo(expectedStatus);
    return out + err;
  }
}
