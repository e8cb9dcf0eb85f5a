package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatusCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'streaming','down_ms':null | streaming 0 | 0",
        "'catching_up' | catching_up 0 | 1",
        "'streaming','zone':'west' | b west follower streaming 0 | 0",
        "'streaming'}],'zones':[{'name':'a','available':1 | without zone a: not writable | 0",
        "'streaming'}],'zones':[{'name':'a','writable_without':true | a, which is down: writable | 0",
        "'catching_up','learner':true | catching_up 0 | 0",
        "'probing','down_ms':12300,'last_contact_ms':12300 | down for 12 s - | 1",
        "'probing','down_ms':300000 | down for 5 min or more - | 1",
        "'probing','down_ms':null,'starting':true,'problem':'loads' | starting - loads | 1",
        "'probing','down_ms':null,'problem':'is full' | excluded - is full | 1",
        "'probing','problem':'is gone' | down - is gone | 1",
      })
  void followerIsDescribedAndChecked(String state, String row, int exit) throws IOException {
    String status =
        "{'role':'leader','incarnation':'1','followers':[{'id':'b','lag':0,'state':"
            + state
            + "}]}";
    HttpServer leader =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    leader.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(status.replace('\'', '"').getBytes(UTF_8));
          exchange.close();
        });
    leader.start();
    var out = new ByteArrayOutputStream();
    var variables = Map.of("QUORATE_URL", "http://127.0.0.1:" + leader.getAddress().getPort());
    var terminal = new Terminal(System.in, out, new PrintStream(out, true, UTF_8), variables);
    try {
      assertThat(CommandRunner.run("help", terminal, "status")).isZero();
      assertThat(out.toString(UTF_8).replaceAll(" +", " ")).contains(row + "\n");
      assertThat(out.toString(UTF_8).contains("quorate members --remove "))
          .isEqualTo(row.startsWith("down"));
      assertThat(CommandRunner.run("help", terminal, "status", "--check")).isEqualTo(exit);
      assertThat(out.toString(UTF_8).contains("degraded: b is ")).isEqualTo(exit == 1);
    } finally {
      leader.stop(0);
    }
  }
}
