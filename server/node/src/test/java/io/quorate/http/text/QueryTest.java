package io.quorate.http.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Query strings as the libraries of clients write them. */
final class QueryTest {

  private final TestLeader leader = new TestLeader(2);
  private final Wire wire = new Wire(leader);

  @Test
  void plusIsASpaceInAQueryAndAPlusInAPath() {
    wire.put("/v1/kv/new%20york", "v");
    wire.put("/v1/kv/new+york", "v");
    assertThat(wire.call("GET", "/v1/kv?prefix=new+y").text()).contains("\"new york\"");
    assertThat(wire.call("GET", "/v1/kv?prefix=new%2By").text()).contains("\"new+york\"");
    assertThat(wire.call("GET", "/v1/kv?after=new+york").text())
        .contains("\"new+york\"")
        .doesNotContain("\"new york\"");
    wire.send(Wire.request("GET", "/v1/watch?from=1.1&prefix=new+%C3%A9", ""));
    assertThat(leader.node.watches).singleElement().asString().contains("new é");
  }

  @ParameterizedTest
  @CsvSource({"a+b%20c, a b c", "a%2Bb, a+b", "+, ' '", "%2b+%2B, + +"})
  void parameterIsDecodedLikeAFormField(String sent, String meant) {
    Query query = new Query("x=1&prefix=" + sent);
    ValidationErrors faults = new ValidationErrors();
    assertThat(query.parameter(QueryParameter.PREFIX, faults)).isEqualTo(meant);
    assertThat(Parameters.keyOrPrefix(query, QueryParameter.PREFIX, faults))
        .isEqualTo(Key.of(meant));
    assertThat(faults.any()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"W=2", "%57=2", "TimeOut=1s&W=2"})
  void parameterNameIgnoresCase(String query) {
    ReceivedResponse written = wire.put("/v1/kv/k?" + query, "v");
    assertThat(written.text()).contains("\"required\":2");
  }

  @Test
  void sameNameInTwoCasesIsADuplicate() {
    ReceivedResponse refused = wire.put("/v1/kv/k?w=1&W=2", "v");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("w occurs more than once");
  }

  @ParameterizedTest
  @CsvSource({
    "timeout=1s&tll=30s, tll",
    "quorum=2&timeout=1s&_=17&&, 'quorum, _'",
    "ti%6Deout=1s&tim%65=1s, tim%65",
    "'a,b=1', a%2Cb"
  })
  void responseToAReadNamesIgnoredParameters(String query, String ignored) {
    for (Wire node : List.of(wire, new Wire(new TestFollower()))) {
      assertThat(node.call("GET", "/v1/kv/k?" + query).header("Ignored-Parameters"))
          .isEqualTo(ignored);
    }
  }

  @Test
  void longListOfIgnoredParametersIsShortened() {
    ReceivedResponse read = wire.call("GET", "/v1/kv/k?" + "abcdefgh=1&".repeat(500));
    assertThat(read.header("Ignored-Parameters")).hasSizeLessThan(250).endsWith(", ...");
  }
}
