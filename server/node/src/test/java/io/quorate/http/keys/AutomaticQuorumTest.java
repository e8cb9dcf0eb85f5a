package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code w=auto}, and the failures of {@code w=majority} that name it. */
final class AutomaticQuorumTest {
  private static final String ADVICE =
      "; w=majority means a majority of the followers, here 2 of 2, while w=auto means a majority"
          + " of the nodes, here the leader and 1 follower";

  private final TestLeader leader = new TestLeader(2);
  private final Wire wire = new Wire(leader);

  @ParameterizedTest
  @CsvSource({"1,0,0", "1,1,0", "2,0,1", "3,0,1", "3,2,2", "4,0,2", "7,0,3", "7,2,3", "7,5,5"})
  void autoIsAMajorityOfTheNodesAndAtLeastTheMinimum(int nodes, int fixedMinimum, int required) {
    TestLeader sized = new TestLeader(nodes - 1);
    sized.minWriteQuorum = fixedMinimum;
    assertThat(new Wire(sized).put("/v1/kv/k?w=auto", "v").text())
        .endsWith("\"required\":" + required + "}");
    assertThat(sized.lastWriteSkippedLog).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | /v1/kv/k?w=               | v
          PUT    | /v1/kv/k?zones=1&w=       | v
          PATCH  | /v1/kv/k?ttl=1m&w=        | ''
          DELETE | /v1/kv/k?w=               | ''
          DELETE | /v1/kv?prefix=k&w=        | ''
          POST   | /v1/batch?w=              | [{"op":"delete","key":"k"}]
          """)
  void refusalOfMajorityNamesAutoWhichSucceeds(String method, String target, String body) {
    wire.put("/v1/kv/k", "v");
    leader.lose(1);
    ReceivedResponse refused = wire.callWithBody(method, target + "majority", body);
    refused.assertNotApplied(503);
    assertThat(refused.text()).contains(ADVICE);
    assertThat(wire.callWithBody(method, target + "auto", body).text()).contains("\"required\":1");
  }

  @Test
  void refusalOfANumberHasNoAdvice() {
    leader.lose(1);
    assertThat(wire.put("/v1/kv/k?w=2", "v").text()).contains("503").doesNotContain("w=auto");
  }

  @Test
  void timeoutNamesAutoOnlyIfThatWouldHaveSufficed() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/a?w=majority&timeout=10ms", "v"));
    leader.deliver(0, 1);
    leader.passTime(20_000_000);
    assertThat(wire.response().text()).contains("504", ADVICE);

    wire.send(Wire.request("PUT", "/v1/kv/b?w=majority&timeout=10ms", "v"));
    leader.passTime(20_000_000);
    assertThat(wire.response().text()).contains("504").doesNotContain("w=auto");
  }
}
