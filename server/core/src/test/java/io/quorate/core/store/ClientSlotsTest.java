package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientSlotsTest {

  private final ClientSlots slots = new ClientSlots();

  private static ClientSlot slot(int client) {
    return new ClientSlot(0, client, 0);
  }

  private static Mutation write(int client, long number, long timeMillis, long version) {
    var receipt =
        new Receipt(
            new Sequence(slot(client), number), new Receipt.Fingerprint(0, 0), 1, timeMillis);
    return new Mutation(
        Key.of("key"), new byte[1], 1, version, new Attributes(1, 0, false, 0, receipt, false));
  }

  @Test
  void slowWriteKeepsItsReceiptWhileManyLaterOnesFinish() {
    slots.setLimit(2);
    slots.add(write(1, 1, 1, 1));
    for (int i = 2; i < 1_000; i++) {
      slots.add(write(2, i, i, i));
    }
    assertThat(slots.copy(0)).extracting(Mutation::version).containsExactlyInAnyOrder(1L, 999L);
    assertThat(slots.evictions()).isZero();
  }

  @Test
  void receiptWithManySumsCountsAsSeveralSlots() {
    slots.setLimit(100);
    for (int client = 1; client <= 2; client++) {
      var receipt =
          new Receipt(
              new Sequence(slot(client), 1),
              new Receipt.Fingerprint(0, 0),
              1_000,
              client,
              Collections.nCopies(1_000, 0L),
              List.of(),
              null);
      slots.add(
          new Mutation(
              Key.of("key"), null, 1, client, new Attributes(1, 0, false, 0, receipt, false)));
    }
    assertThat(slots.size()).isEqualTo(1);
    for (int client = 2; client < 102; client++) {
      slots.add(write(client, 2, 3, client + 1));
    }
    assertThat(slots.size()).isEqualTo(100);
  }

  @Test
  void shortLivedClientsDoNotPushOutAnActiveOne() {
    slots.setLimit(10);
    for (int i = 0; i < 1_000; i++) {
      slots.add(write(i % 5 == 0 ? 0 : i, i + 1, i, i + 1));
      assertThat(slots.find(slot(0))).isNotNull();
    }
    assertThat(slots.size()).isEqualTo(10);
    assertThat(slots.evictions()).isEqualTo(791);
    assertThat(slots.horizonMillis()).isEqualTo(988);
  }

  @Test
  void idleSlotExpires() {
    slots.add(write(1, 1, 5, 1));
    slots.add(write(2, 1, 5 + ClientSlots.KEPT_MILLIS, 2));
    assertThat(slots.find(slot(1))).isNotNull();

    slots.add(write(2, 2, 6 + ClientSlots.KEPT_MILLIS, 3));
    assertThat(slots.find(slot(1))).isNull();
    assertThat(slots.horizonMillis()).isEqualTo(5);
    assertThat(slots.evictions()).isZero();
  }

  /** The leader dropped the slot at number 6, and then accepted number 3 with a later time. */
  @Test
  void writeStaysCoveredIfItsSlotRestartsAtALowerNumber() {
    Mutation dropped = write(1, 6, 100, 1);
    Mutation later = write(1, 3, 200, 2);
    for (List<Mutation> arrivals : List.of(List.of(dropped, later), List.of(later, dropped))) {
      slots.clear();
      arrivals.forEach(slots::add);
      assertThat(slots.horizonMillis()).isEqualTo(100);
      assertThat(slots.copy(1)).extracting(Mutation::version).containsExactly(2L);
    }
  }

  /** A node with a full disk can enter an epoch only by an empty snapshot. */
  @Test
  void copyOmitsWhatTheReceiverCovers() {
    slots.setLimit(1);
    slots.add(write(1, 1, 100, 1));
    slots.add(write(2, 1, 200, 2));
    assertThat(slots.copy(0)).hasSize(2);
    assertThat(slots.copy(2)).isEmpty();
  }
}
