package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Revision;
import io.quorate.it.undo.Ledger.Change;
import io.quorate.it.undo.Ledger.Expiry;
import io.quorate.it.undo.Ledger.Span;
import io.quorate.it.undo.Ledger.Write;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows planted faults to the checker of earlier states. */
final class LedgerTest {

  private static final Value OLD = Value.plain("old");
  private static final Value NEW = Value.plain("new");
  private static final Value LEASE = Value.expiring("lease");
  private static final Value ATTACHED = Value.attached("attached", "lease");

  private final Ledger ledger = new Ledger();

  @BeforeEach
  void record() {
    write(new Change(at(2), "a", NEW), new Change(at(3), "b", NEW));
    write(new Change(at(1), "a", OLD));
    write(new Change(at(4), "a", null), new Change(at(5), "b", null));
    write(new Change(at(6), "lease", LEASE), new Change(at(7), "attached", ATTACHED));
    write(new Change(at(12), "a", null));
    ledger.add(new Expiry(Set.of("lease", "attached"), at(7), at(12)));
  }

  @Test
  void trueStatesPass() {
    ledger.assertStateAt(at(2), Map.of("a", OLD));
    ledger.assertStateAt(at(3), Map.of("a", NEW, "b", NEW));
    ledger.assertStateAt(at(9), Map.of("lease", LEASE, "attached", ATTACHED));
    ledger.assertStateAt(at(9), Map.of());
    ledger.assertRestoredStateAt(at(7), Map.of());
  }

  @Test
  void lostOrLaterWriteIsFound() {
    assertFound(3, Map.of("a", OLD));
    assertFound(5, Map.of("a", NEW, "b", NEW));
    assertFound(1, Map.of("a", NEW, "b", NEW));
  }

  @Test
  void halfOfABatchIsFound() {
    assertFound(2, Map.of("a", NEW));
  }

  @Test
  void lostTimeToLiveOrLeaseIsFound() {
    assertFound(7, Map.of("lease", Value.plain("lease"), "attached", ATTACHED));
    assertFound(7, Map.of("lease", LEASE, "attached", Value.plain("attached")));
  }

  @Test
  void earlyLateOrPartialExpiryIsFound() {
    assertFound(7, Map.of());
    assertFound(12, Map.of("lease", LEASE, "attached", ATTACHED));
    assertFound(9, Map.of("lease", LEASE));
  }

  @Test
  void revertChangesOnlyPlainKeysOfItsPrefix() {
    assertThat(ledger.revertedTo(at(3), "a", Map.of("b", OLD)))
        .isEqualTo(Map.of("a", NEW, "b", OLD));
    assertThat(ledger.revertedTo(at(7), "", Map.of("a", LEASE, "b", OLD)))
        .isEqualTo(Map.of("a", LEASE));
  }

  @Test
  void keyThatARevertHasLeftIsFound() {
    Map<String, Value> now = Map.of("a", LEASE, "b", NEW, "c", OLD);
    assertThat(ledger.keysNotBack(at(3), "", now)).containsExactly("a");
    assertThat(ledger.whollyRevertedTo(at(3), "a", now))
        .isEqualTo(Map.of("a", NEW, "b", NEW, "c", OLD));
  }

  @Test
  void revisionThatIsTooOldOrTooNewForATimeIsFound() {
    ledger.add(new Write(List.of(new Change(at(13), "a", NEW)), new Span(10_000, 10_100)));
    ledger.assertRevisionAt(Instant.ofEpochMilli(15_100), at(12));
    ledger.assertRevisionAt(Instant.ofEpochMilli(10_000), at(13));
    assertThatThrownBy(() -> ledger.assertRevisionAt(Instant.ofEpochMilli(15_101), at(12)))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> ledger.assertRevisionAt(Instant.ofEpochMilli(9_999), at(13)))
        .isInstanceOf(AssertionError.class);
  }

  private void assertFound(long version, Map<String, Value> wrong) {
    assertThatThrownBy(() -> ledger.assertStateAt(at(version), wrong))
        .isInstanceOf(AssertionError.class);
  }

  private void write(Change... changes) {
    ledger.add(new Write(List.of(changes), new Span(0, 0)));
  }

  private static Revision at(long version) {
    return new Revision(1, version);
  }
}
