package io.quorate.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EventsCommandTest {
  @AutoClose private final ScriptedNode node = new ScriptedNode("leader");

  @Test
  void eachEventIsOneLineWithItsAgeByTheNodesClock() {
    node.respond(
        """
        {'now_ms':300000,'truncated':true,'nodes':[],'events':[
          {'time_ms':1500,'node':'','text':'no leader','count':1},
          {'time_ms':290000,'node':'b','text':'one\\ntwo','count':3,'last_time_ms':298000}]}
        """);
    Run run = Run.of(node.url(), "events");
    assertThat(run.rows())
        .containsExactly(
            "TIME (UTC) AGO NODE EVENT",
            "1970-01-01 00:00:01.500 4 min - no leader",
            "1970-01-01 00:04:50.000 10 s b one\\ntwo (3 times, last 2 s ago)");
    assertThat(run.err()).contains("older events are left out");
  }

  @ParameterizedTest
  @CsvSource({
    "--since 10m, since=600s",
    "a&b, key=a%26b",
    "a --prefix, prefix=a",
    "--prefix, prefix="
  })
  void argumentsSelectTheEvents(String arguments, String query) {
    node.respond("{'truncated':false,'events':[],'nodes':[{'state':'ok','audited':true}]}");
    assertThat(Run.of(node.url(), "events " + arguments).status()).isZero();
    assertThat(node.requests()).containsExactly("/v1/events?limit=200&" + query);
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, 1, set AUDIT_PREFIXES on all nodes",
    "true, false, 0, this key is not audited on b;",
    "true, true, 0, search their logs"
  })
  void absenceOfWritesIsExplained(boolean onA, boolean onB, int exit, String explanation) {
    String first = "{'id':'a','state':'ok','audited':" + onA + "}";
    String second = "{'id':'b','state':'ok','audited':" + onB + "}";
    node.respond("{'truncated':false,'events':[],'nodes':[" + first + "," + second + "]}");
    Run run = Run.of(node.url(), "events k");
    assertThat(run.status()).isEqualTo(exit);
    assertThat(run.err()).contains(explanation);
  }

  @ParameterizedTest
  @CsvSource({
    "--since 5s, there was no such write in this time",
    "--since 1m, complete only for the last 8 s",
    "--limit 9, complete only for the last 8 s"
  })
  void absenceIsAFactOnlyAsFarAsTheRecordIsComplete(String flag, String explanation) {
    node.respond(
        """
        {'now_ms':9000,'complete_since_ms':1000,'truncated':false,'events':[],
         'nodes':[{'id':'a','state':'ok','audited':true}]}
        """);
    assertThat(Run.of(node.url(), "events k " + flag).err()).contains(explanation);
  }

  @Test
  void incidentIsOneLineUnlessItsStepsAreRequested() {
    node.respond(
        """
        {'now_ms':9000,'truncated':false,'nodes':[{'id':'a','state':'ok','membership':'removed'}],
         'events':[{'id':'1','time_ms':1000,'node':'a','text':'a step','count':1,
           'prefix':'my keys/','revert_to':'1.7'}],
         'incidents':[{'time_ms':1000,'node':'a','text':'the whole','ongoing':true,'events':['0','1']}]}
        """);
    Run run = Run.of(node.url(), "events");
    assertThat(run.out()).hasLineCount(2).contains("the whole (ongoing)");
    assertThat(run.err()).contains("a was removed", "revert 'my keys/' --at 1.7");
    assertThat(Run.of(node.url(), "events --steps").out()).hasLineCount(3).contains("- a step");
  }

  @Test
  void keysOfADeleteByPrefixAreOneLineUnlessItsStepsAreRequested() {
    node.respond(
        """
        {'now_ms':9000,'truncated':false,
         'nodes':[{'id':'a','state':'ok','audited':true,'forgotten':0,'started_ms':0}],'events':[
          {'time_ms':1000,'node':'a','text':'put p/1','count':1},
          {'time_ms':2000,'node':'a','text':'with p/1','count':1,'prefix':'p/','revert_to':'1.7'},
          {'time_ms':2000,'node':'a','text':'with p/2','count':1,'prefix':'p/','revert_to':'1.7'}]}
        """);
    assertThat(Run.of(node.url(), "events p/ --prefix").out())
        .hasLineCount(3)
        .containsSubsequence("put p/1", "with p/2");
    assertThat(Run.of(node.url(), "events p/ --prefix --steps").out()).hasLineCount(4);
  }

  @Test
  void wayBackCanBePastedAndSaysWhenItIsPartial() {
    node.respond(
        """
        {'now_ms':9000,'truncated':false,'nodes':[],'events':[{'time_ms':1000,'node':'a',
         'text':'deleted','count':1,'prefix':'p\\n','revert_to':'2.7','continued':true}]}
        """);
    assertThat(Run.of(node.url(), "events").err())
        .contains("only the last pages", "revert $'\\x70\\x0a' --at 2.7");
  }

  @Test
  void requestsOfARemovedNodeAreSaidToBeMissing() {
    node.respond(
        """
        {'now_ms':9000,'truncated':false,'nodes':[],'events':[
          {'time_ms':1000,'node':'a','text':'removed','count':1,'member':'b:1','to':'absent'},
          {'time_ms':1000,'node':'a','text':'added','count':1,'member':'c:1','to':'voter'}]}
        """);
    assertThat(Run.of(node.url(), "events").err()).contains("the log of b:1").doesNotContain("c:1");
  }

  @Test
  void restartAfterTheNewestWriteGetsAWarning() {
    node.respond(
        """
        {'now_ms':9000,'truncated':false,
         'events':[{'time_ms':3000,'node':'a','text':'put k','count':1}],'nodes':[
          {'id':'a','state':'ok','audited':true,'forgotten':0,'started_ms':2000},
          {'id':'b','state':'ok','audited':true,'forgotten':0,'started_ms':4000}]}
        """);
    assertThat(Run.of(node.url(), "events k").err()).hasLineCount(1).contains("b started 5 s ago");
  }
}
