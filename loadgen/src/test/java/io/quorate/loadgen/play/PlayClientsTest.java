package io.quorate.loadgen.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.FakeNode.StoredValue;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlayClientsTest {

  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode follower = FakeNode.follower();
  @AutoClose private final FakeNode leader = FakeNode.leader(follower);
  private final Round round = new Round(1);

  @ParameterizedTest
  @CsvSource({"LOCAL_READ, 1", "CONFIRMED_READ, 0"})
  void onlyALocalReadShowsTheCheckerAFollowerThatLags(Kind kind, long stale) {
    write("old", 1, List.of(leader, follower));
    write("new", 2, List.of(leader));

    assertThat(PlayClients.read(client, round, follower.url(), "key", kind)).isTrue();

    SessionChecker.Verdict verdict = SessionChecker.check(round, List.of());
    assertThat(verdict.count(SessionChecker.Kind.STALE)).isEqualTo(stale);
    assertThat(verdict.count(SessionChecker.Kind.BROKEN)).isZero();
  }

  private void write(String value, long version, List<FakeNode> reached) {
    Revision revision = new Revision(1, version);
    Round.Invocation write = round.begin("leader", "key", Kind.PUT, value);
    reached.forEach(
        node -> node.store.put("key", new StoredValue(revision, value.getBytes(UTF_8))));
    round.written(write, Outcome.OK, revision, true);
  }
}
