package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches with check, get and add. Single quotes stand for double ones. */
final class TransactionTest {

  private static final String ADD = "{'op':'add','key':'n','amount':5}";
  private static final String GET = "{'op':'get','key':'n'}";
  private static final String N = "/v1/kv/n";

  private final TestLeader leader = new TestLeader(2);
  private final Wire wire = new Wire(leader);

  private Wire send(String query, String items, String... fields) {
    return wire.another()
        .send(
            Wire.request(
                "POST", "/v1/batch" + query, "[" + items.replace('\'', '"') + "]", fields));
  }

  private ReceivedResponse batch(String items, String... fields) {
    return send("", items, fields).response();
  }

  private static String text(ReceivedResponse response) {
    return response.text().replace('"', '\'');
  }

  @Test
  void readsSeeTheStateBeforeTheBatch() {
    wire.put(N, "2");
    ReceivedResponse response =
        batch(
            ADD
                + ","
                + GET
                + ",{'op':'check','key':'n','if_match':'1.1'},"
                + "{'op':'put','key':'a','value':''},{'op':'delete','key':'b'},{'op':'get','key':'a'}");
    assertThat(response.header("ETag")).isEqualTo("\"1.4\"");
    assertThat(text(response))
        .endsWith(
            "'writes':[{'key':'n','version':2},{'key':'a','version':3},{'key':'b','version':4}],"
                + "'results':[{'key':'n','revision':'1.2','sum':7,'value':'7'},"
                + "{'key':'n','value':'2','revision':'1.1'},{'key':'n','revision':'1.1'},"
                + "{'key':'a','revision':'1.3'},{'key':'b'},{'key':'a'}]}");
  }

  @Test
  void failedCheckNamesItsItemAndWritesNothing() {
    for (String first : List.of(ADD, GET)) {
      ReceivedResponse refused = batch(first + ",{'op':'check','key':'a','if_match':'*'}");
      refused.assertNotApplied(412);
      assertThat(text(refused)).contains("'item':2");
    }
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void readOnlyBatchIsAConfirmedRead() {
    batch("{'op':'put','key':'n','value_base64':'/wA='}");
    leader.holding();
    wire.send(Wire.request("PUT", N, "pending"));
    assertThat(text(batch(GET, "Idempotency-Key: a")))
        .isEqualTo("{'writes':[],'results':[{'key':'n','value_base64':'/wA=','revision':'1.1'}]}");
    assertThat(leader.lastVersion()).isEqualTo(2);
    leader.readLeaseExpired = true;
    assertThat(batch(GET).status()).isEqualTo(503);
  }

  @Test
  void fencedLeaderServesOnlyLocalReads() {
    wire.put(N, "2");
    leader.fenced = true;
    batch(GET).assertUnavailable();
    batch("{'op':'check','key':'n','if_match':'*'}").assertUnavailable();
    for (String target : List.of(N, "/v1/kv/absent", "/v1/kv")) {
      ReceivedResponse refused = wire.call("GET", target);
      refused.assertUnavailable();
      assertThat(refused.text()).contains("data differs");
    }
    assertThat(wire.call("GET", N + "?consistency=local").text()).isEqualTo("2");
  }

  @Test
  void addKeepsTheTimeToLiveUnlessItHasOne() {
    batch(ADD.replace("}", ",'ttl':'1s'}"));
    batch(ADD);
    assertThat(text(batch(GET))).contains("'value':'10','revision':'1.2','expires_at_ms':1000");
    leader.clusterMillis = 1_000;
    assertThat(text(batch(GET))).endsWith("[{'key':'n'}]}");
    assertThat(text(batch(ADD))).contains("'sum':5,");
  }

  @ParameterizedTest
  @CsvSource({
    "9223372036854775807, 1, overflow",
    "-1, -9223372036854775808, overflow",
    "9223372036854775808, -1, not_a_number",
    "1.0, 1, not_a_number",
    "'', 0, not_a_number"
  })
  void addRefusesWhatIsNotACounter(String value, String amount, String reason) {
    wire.put(N, value);
    ReceivedResponse refused = batch(ADD.replace("5", amount));
    refused.assertNotApplied(409);
    assertThat(text(refused)).contains("'counter':'" + reason + "'", "'item':1");
    assertThat(leader.lastVersion()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'add' | an add takes amount", "'add','amount':'1' | amount takes",
            "'add','amount':1.5 | amount takes",
            "'add','amount':9223372036854775808 | amount takes",
        "'add','amount':1,'value':'1' | an add takes no value",
            "'get','ttl':'1s' | a get takes no ttl",
            "'delete','amount':1 | a delete takes no amount", "'check' | a check takes if_match"
      })
  void invalidItemIsRefused(String rest, String detail) {
    ReceivedResponse refused = batch("{'key':'n','op':" + rest + "}");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("item 1: " + detail);
  }

  @ParameterizedTest
  @CsvSource({"opaque", "client=00000000000000000000000000000001 slot=0 seq=1 time=1"})
  void retryReturnsTheSumButNotWhatWasRead(String id) {
    String field = "Idempotency-Key: " + id;
    String items = GET + "," + ADD;
    batch(items, field);
    batch(ADD);
    assertThat(text(batch(items, field)))
        .endsWith("[{'key':'n','unknown':true},{'key':'n','revision':'1.1','sum':5,'value':'5'}]}");
    assertThat(batch(items.replace('5', '6'), field).status()).isEqualTo(422);
    String other = field.replace("opaque", "other").replace("seq=1", "seq=2");
    batch("{'op':'get','key':'a'}," + ADD, other);
    assertThat(batch("{'op':'delete','key':'a'}," + ADD, other).status()).isEqualTo(422);
  }

  @Test
  void waitingAddsShareOneRoundTripAndDelayNoOtherKey() {
    leader.holding();
    List<Wire> adds = IntStream.range(0, 20).mapToObj(i -> send("?w=1", ADD)).toList();
    wire.send(Wire.request("PUT", "/v1/kv/other?w=1", "v"));
    leader.deliver(0, 21);
    assertThat(wire.response().status()).isEqualTo(200);
    leader.deliver(0, 1);
    leader.deliver(0, 2);
    for (int i = 0; i < adds.size(); i++) {
      assertThat(text(adds.get(i).response())).contains("'sum':" + 5 * (i + 1) + ",");
    }
  }

  @Test
  void writeDoesNotOvertakeABatchThatReadItsKey() {
    leader.holding();
    send("?w=1", GET + ",{'op':'put','key':'a','value':''}");
    wire.send(Wire.request("PUT", N + "?w=0", "later"));
    assertThat(wire.received()).isEmpty();
    leader.deliver(0, 1);
    assertThat(wire.response().status()).isEqualTo(200);
  }

  @Test
  void refusalWaitsForTheWriteThatCausedIt() {
    leader.holding();
    send("?w=1", "{'op':'put','key':'n','value':'text'}");
    Wire add = send("?w=1", ADD);
    wire.put(N + "?w=0", "1");
    assertThat(add.received()).isEmpty();
    leader.deliver(0, 1);
    add.response().assertNotApplied(409);
  }
}
