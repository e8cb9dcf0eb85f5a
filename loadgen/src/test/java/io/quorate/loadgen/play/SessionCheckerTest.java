package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each operation is checked against the guarantee that applies to it. */
final class SessionCheckerTest {

  private final Round round = new Round(1);

  private void write(String value, long version, boolean guaranteed) {
    Round.Invocation write = round.begin("node", "key", Kind.PUT, value);
    round.written(write, Outcome.OK, new Revision(1, version), guaranteed);
  }

  private void read(Kind kind, @Nullable String value, long version) {
    Round.Invocation read = round.begin("node", "key", kind, null);
    round.read(read, value, value == null ? null : new Revision(1, version));
  }

  private void assertFound(long broken, long lost, long stale) {
    SessionChecker.Verdict verdict = SessionChecker.check(round, List.of());
    assertThat(verdict.count(SessionChecker.Kind.BROKEN)).as("broken").isEqualTo(broken);
    assertThat(verdict.count(SessionChecker.Kind.LOST)).as("lost").isEqualTo(lost);
    assertThat(verdict.count(SessionChecker.Kind.STALE)).as("stale").isEqualTo(stale);
    assertThat(verdict.shown()).hasSize((int) (broken + lost + stale));
    assertThat(verdict.operations()).isEqualTo(round.size());
  }

  @Test
  void everythingIsAsPromised() {
    write("a", 1, true);
    read(Kind.CONFIRMED_READ, "a", 1);
    read(Kind.LOCAL_READ, "a", 1);
    assertFound(0, 0, 0);
    assertThat(SessionChecker.check(round, List.of()).confirmed()).isEqualTo(1);
  }

  @Test
  void lostConfirmedWriteBreaksAPromise() {
    write("a", 1, true);
    read(Kind.CONFIRMED_READ, null, 0);
    assertFound(1, 0, 0);
  }

  @Test
  void lostWriteWithQuorumZeroBreaksNoPromise() {
    write("a", 1, false);
    read(Kind.CONFIRMED_READ, "a", 1);
    read(Kind.CONFIRMED_READ, null, 0);
    assertFound(0, 1, 0);
    assertThat(SessionChecker.check(round, List.of()).confirmed()).isZero();
  }

  @Test
  void lostWriteCountsOnceHoweverOftenItIsMissed() {
    write("a", 1, false);
    read(Kind.CONFIRMED_READ, null, 0);
    read(Kind.CONFIRMED_READ, null, 0);
    assertFound(0, 1, 0);
    write("b", 2, false);
    read(Kind.CONFIRMED_READ, null, 0);
    assertFound(0, 2, 0);
  }

  @Test
  void forcedPromotionMayLoseAConfirmedWrite() {
    write("a", 1, true);
    long forced = System.nanoTime();
    read(Kind.CONFIRMED_READ, null, 0);
    SessionChecker.Verdict verdict = SessionChecker.check(round, List.of(forced));
    assertThat(verdict.count(SessionChecker.Kind.FORCED)).isEqualTo(1);
    assertThat(verdict.count(SessionChecker.Kind.BROKEN)).isZero();
  }

  @Test
  void localReadMayReturnAWriteBeforeItIsConfirmed() {
    write("a", 1, true);
    Round.Invocation open = round.begin("node", "key", Kind.PUT, "b");
    read(Kind.LOCAL_READ, "b", 2);
    read(Kind.CONFIRMED_READ, "a", 1);
    round.written(open, Outcome.OK, new Revision(1, 2), true);
    assertFound(0, 0, 0);
  }

  @Test
  void localReadMayBeStale() {
    write("a", 1, true);
    write("b", 2, true);
    read(Kind.LOCAL_READ, "a", 1);
    assertFound(0, 0, 1);
  }

  @Test
  void writeWithoutAResponseMayBeSeen() {
    round.begin("node", "key", Kind.PUT, "a");
    read(Kind.CONFIRMED_READ, "a", 1);
    assertFound(0, 0, 0);
    assertThat(round.isIdle()).isFalse();
  }
}
