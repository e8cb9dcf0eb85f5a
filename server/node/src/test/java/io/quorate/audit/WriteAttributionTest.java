package io.quorate.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the audit and the table of holders learn from the writes of a real leader. */
final class WriteAttributionTest {
  private static final String ANN = "192.0.2.1";
  private static final String BOB = "192.0.2.2";
  private static final String ADD = "{'op':'add','key':'k','amount':1}";

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);
  private final WriteAudit audit = new WriteAudit(AuditPrefixes.ALL, 2_000);
  private Holders holders = new Holders(0);

  @BeforeEach
  void observe() {
    leader.observeWrites(new WriteAttribution(audit, holders));
  }

  private void send(String address, String method, String target, String body) {
    ReceivedResponse response =
        wire.callWithBody(method, target, body.replace('\'', '"'), "Quorate-Forwarded: " + address);
    assertThat(response.status()).as(response.text()).isEqualTo(200);
  }

  private Holders.@Nullable Holder holder() {
    Key key = Key.of("k");
    return holders.find(key, Objects.requireNonNull(leader.store().newest(key)).revision());
  }

  private String holderAddress() {
    return Objects.requireNonNull(holder()).client().address();
  }

  private List<String> audited() {
    return audit.recent(key -> true, 100).stream()
        .map(write -> write.operation().label() + " " + write.key())
        .toList();
  }

  private void editKeepingTheTimeToLive() {
    send(BOB, "PUT", "/v1/kv/k?ttl=keep", "2");
    send(BOB, "POST", "/v1/batch", "[" + ADD + "]");
    send(BOB, "POST", "/v1/writes", "[" + ADD + "," + ADD + "]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ttl=1h", "ttl=1h&grace=10s"})
  void keptTimeToLiveKeepsTheHolderAndItsRenewalTime(String lifetime) {
    send(ANN, "PUT", "/v1/kv/k?" + lifetime, "1");
    Holders.Holder before = holder();
    editKeepingTheTimeToLive();

    assertThat(holder()).isNotNull().isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ttl=1h", "ttl=1h&grace=10s"})
  void leaderThatMissedTheAcquisitionLearnsTheHolderOnlyFromARenewal(String lifetime) {
    send(ANN, "PUT", "/v1/kv/k?" + lifetime, "1");
    holders = new Holders(0);
    observe();

    editKeepingTheTimeToLive();
    assertThat(holder()).isNull();
    send(ANN, "PATCH", "/v1/kv/k?" + lifetime, "");
    assertThat(holderAddress()).isEqualTo(ANN);
  }

  @Test
  void addBecomesTheHolderOnlyIfItSetsTheTimeToLive() {
    String create = "[{'op':'add','key':'k','amount':1,'ttl_if_new':'1h'}]";
    send(ANN, "POST", "/v1/batch", create);
    send(BOB, "POST", "/v1/batch", create);
    assertThat(holderAddress()).isEqualTo(ANN);
    send(BOB, "POST", "/v1/batch", "[{'op':'add','key':'k','amount':1,'ttl':'1h'}]");
    assertThat(holderAddress()).isEqualTo(BOB);
  }

  @Test
  void renewalsEvictOnlyRenewals() {
    send(ANN, "PUT", "/v1/kv/config?ttl=1h", "1");
    send(ANN, "PUT", "/v1/kv/config?ttl=keep", "2");
    send(BOB, "PUT", "/v1/kv/k?ttl=1h&cas=0", "v");
    for (int i = 0; i < 10; i++) {
      send(BOB, "PUT", "/v1/kv/k?ttl=1h&if_match=*", "v");
      send(BOB, "PATCH", "/v1/kv/k?ttl=1h", "");
    }

    assertThat(audited())
        .containsExactly("put config", "put config", "put k", "renew k", "put k", "renew k");
    assertThat(audit.forgotten()).isEqualTo(17);
    assertThat(audit.recent(key -> true, 100))
        .extracting(AuditedWrite::outcome)
        .containsOnly(AuditedWrite.Outcome.CONFIRMED);
  }

  @Test
  void deleteByPrefixIsOneRecordHoweverManyPagesItTakes() {
    for (int i = 0; i <= 1_000; i++) {
      send(ANN, "PUT", "/v1/kv/p/" + (1_000 + i), "v");
    }
    Revision before = Objects.requireNonNull(leader.store().newest(Key.of("p/2000"))).revision();
    send(BOB, "DELETE", "/v1/kv?prefix=p/", "");
    send(BOB, "DELETE", "/v1/kv?prefix=p/&after=p/1999", "");

    assertThat(audit.prefixDeletions().recent())
        .singleElement()
        .returns(BOB, deletion -> deletion.client().address())
        .returns(1_001L, PrefixDeletion::deleted)
        .returns(before, PrefixDeletion::revertTo)
        .returns(false, PrefixDeletion::unfinished)
        .returns(AuditedWrite.Outcome.CONFIRMED, PrefixDeletion::outcome);
  }

  @Test
  void routineDeletesByPrefixDoNotEraseAnotherClientsUnauditedOne() {
    var unaudited = new WriteAudit(AuditPrefixes.NONE, 0);
    leader.observeWrites(new WriteAttribution(unaudited, holders));
    for (int i = 0; i <= PrefixDeletions.CAPACITY; i++) {
      send(ANN, "PUT", "/v1/kv/p/1", "v");
      send(i == 0 ? BOB : ANN, "DELETE", "/v1/kv?prefix=p/", "");
    }

    assertThat(unaudited.prefixDeletions().recent())
        .hasSize(PrefixDeletions.CAPACITY)
        .first()
        .returns(BOB, deletion -> deletion.client().address())
        .returns(AuditedWrite.Outcome.CONFIRMED, PrefixDeletion::outcome);
    assertThat(unaudited.forgottenMillis()).isPositive();
  }

  @Test
  void skippedItemsAndReadsAreNotAudited() {
    send(ANN, "PUT", "/v1/kv/k", "no number");
    send(ANN, "POST", "/v1/writes", "[" + ADD + "]");
    send(ANN, "POST", "/v1/writes", "[" + ADD + ",{'op':'delete','key':'a'}]");
    send(ANN, "POST", "/v1/batch", "[{'op':'get','key':'k'}]");
    send(ANN, "POST", "/v1/batch", "[{'op':'get','key':'k'},{'op':'delete','key':'b'}]");

    assertThat(audited()).containsExactly("put k", "delete a", "delete b");
  }
}
