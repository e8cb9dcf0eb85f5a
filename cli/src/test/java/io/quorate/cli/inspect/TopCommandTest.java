package io.quorate.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.JsonObject;
import io.quorate.command.Screen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class TopCommandTest {
  private static final String ACTIVITY =
      """
      {'window_ms':2000,'estimated':true,'refused_per_second':6.0,
       'reads':{'per_second':812.5,'clients':[],'keys':[
         {'key':'hot\\u001b[2J\\u009b\\u202e','per_second':800.0,'client_per_second':600.0,
          'client':{'name':'shop','address':'10.0.0.7'}},
         {'key':'users/','prefix':true,'per_second':12.5,'client':null}]},
       'writes':{'per_second':3,'keys':[],'clients':[
         {'client':{'name':'cron','address':'10.0.0.2','forwarded':true},'per_second':3}]},
       'watch_bytes':{'per_second':2048,'clients':[],'keys':[{'key':'feed/','prefix':true,
         'per_second':2048,'client_per_second':2048,'client':{'name':'loop','address':''}}]},
       'slowest':[{'operation':'put','key':'k','status':200,'duration_ms':41.2,'node':'a',
         'client':{'name':'','address':'10.0.0.8'}}],
       'refused':[{'operation':'get','key':null,'reason':'forbidden','count':12,'node':'a'}],
       'nodes':[{'id':'a','state':'ok','window_ms':2000,'watch_bytes_per_second':2048},{'id':'b','state':'refused','reason':'busy'},
         {'id':'c','state':'unreachable','reason':'timed out'}]}
      """;

  @AutoClose private final ScriptedNode node = new ScriptedNode("leader");

  @Test
  void reportFollowsTheRequestThatStartsSampling() {
    node.respond("{'window_ms':0}");
    node.respond(ACTIVITY);
    Run run = Run.of(node.url(), "top --once --interval 1ms");
    assertThat(run.status()).isZero();
    assertThat(run.rows())
        .containsSubsequence(
            "Total: ~812.5 reads/s, ~3.0 writes/s, ~6.0 refused/s over 2.0 s on 1 of 3 nodes; watches send ~2.0 KiB/s",
            "~800.0 reads shop at 10.0.0.7 (~75%) hot\\x1b[2J\\xc2\\x9b\\xe2\\x80\\xae",
            "~12.5 reads - users/ (prefix)",
            "~3.0 writes cron via 10.0.0.2",
            "~2.0 KiB/s loop (~100%) feed/ (prefix)",
            "41.2 ms 200 a 10.0.0.8 put k",
            "~12 forbidden a - get -");
    assertThat(run.err())
        .contains("b, which refuses the request: busy", "c, which is unreachable: timed out");
  }

  @Test
  void zerosThatAreNoMeasurementAreMarked() {
    node.respond(ACTIVITY.replace("'refused','reason':'busy'", "'ok','window_ms':0"));
    assertThat(Run.of(node.url(), "top --once --interval 1ms").err())
        .contains("b has only begun to sample")
        .doesNotContain("a has only");
  }

  @Test
  void jsonIsOneLineOfPrintableText() {
    node.respond(ACTIVITY);
    assertThat(Run.of(node.url(), "top a/ --json --interval 1ms").out())
        .matches("[ -~]+\n")
        .contains("\"per_second\":812.5", "busy");
    assertThat(node.requests()).containsOnly("/v1/activity?limit=10&prefix=a%2F");
  }

  @Test
  void smallWindowShowsEveryTableAndMarksAnOldReport() throws IOException {
    var out = new ByteArrayOutputStream();
    var screen = new ActivityScreen(out, () -> new Screen(21, 50), 10);
    screen.show(JsonObject.parse(ScriptedNode.json(ACTIVITY)), Instant.EPOCH);
    assertThat(out.toString(UTF_8)).contains("~12.5").doesNotContain("OUT OF DATE");

    out.reset();
    screen.showFailure("no node responds");
    String frame = out.toString(UTF_8).replaceAll("\\e\\[[?0-9]*[A-Za-z]|\r", "");
    assertThat(frame)
        .startsWith("OUT OF DATE since 00:00:00 UTC")
        .contains("no node responds", "~800.0", "forbidden")
        .doesNotContain("~12.5");
    assertThat(frame.lines()).hasSize(20).allMatch(line -> line.length() <= 50);
  }
}
