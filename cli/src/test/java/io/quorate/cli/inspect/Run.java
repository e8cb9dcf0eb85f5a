package io.quorate.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** A finished command. */
record Run(int status, String out, String err) {
  static Run of(String urls, String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            Map.of("QUORATE_URL", urls));
    int status = CommandRunner.run("help", terminal, line.split(" ", -1));
    return new Run(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  /** The lines of standard output, without the padding of columns. */
  List<String> rows() {
    return out.lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
  }
}
