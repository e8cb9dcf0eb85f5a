package io.quorate.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.audit.AuditedWrite.Operation;
import io.quorate.audit.AuditedWrite.Outcome;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WriteAuditTest {
  private final WriteAudit audit = new WriteAudit(AuditPrefixes.ALL, 2_000);

  private static Mutation delete(long version) {
    return new Mutation(Key.of("gone"), null, 1, version);
  }

  @Test
  void busyKeyDoesNotEvictADelete() {
    audit.add(null, Operation.DELETE, delete(1));
    for (int version = 2; version <= 20; version++) {
      audit.add(null, Operation.PUT, new Mutation(Key.of("busy"), new byte[0], 1, version));
    }

    assertThat(audit.recent(key -> true, 100))
        .extracting(AuditedWrite::sequence)
        .containsExactly(1L, 16L, 17L, 18L, 19L, 20L);
    assertThat(audit.recent(key -> true, 1))
        .extracting(AuditedWrite::sequence)
        .containsExactly(20L);
    assertThat(audit.forgotten()).isEqualTo(14);
  }

  @Test
  void deleteByPrefixDisplacesOnlyItsOwnKeys() {
    audit.add(null, Operation.DELETE, delete(1));
    audit.add(null, Operation.PUT, new Mutation(Key.of("kept"), new byte[0], 1, 2));
    for (int version = 3; version <= 20; version++) {
      audit.add(null, Operation.DELETE_PREFIX, delete(version));
    }

    assertThat(audit.recent(key -> true, 100))
        .extracting(AuditedWrite::sequence)
        .containsExactly(1L, 2L, 17L, 18L, 19L, 20L);
    assertThat(audit.forgottenMillis()).isZero();
  }

  @Test
  void outcomeFollowsTheLeadersLog() {
    var observer = new WriteAttribution(audit, new Holders(0));
    observer.onExpired(List.of(delete(1), delete(2), delete(3)));
    observer.onVisible(List.of(delete(1)));
    observer.onAbandoned(List.of(delete(2)));

    assertThat(audit.recent(key -> true, 100))
        .extracting(AuditedWrite::outcome)
        .containsExactly(Outcome.CONFIRMED, Outcome.UNKNOWN, Outcome.UNCONFIRMED);
  }

  @Test
  void internalKeysAreNotAudited() {
    assertThat(audit.covers(new Key(new byte[] {(byte) 0xfe}))).isFalse();
  }

  @Test
  void keyStaysOneWordOfOneLine() {
    String rightToLeft = Character.toString(0x202e);

    assertThat(AuditLines.escape(Key.of("é/a b\n\033%" + rightToLeft)))
        .isEqualTo("é/a%20b%0A%1B%25%E2%80%AE");
  }
}
