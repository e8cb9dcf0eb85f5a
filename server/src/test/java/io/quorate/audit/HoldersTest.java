package io.quorate.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import org.junit.jupiter.api.Test;

final class HoldersTest {
  private static final Client CLIENT = new Client("shop", "192.0.2.7", false);
  private static final Key LOCK = Key.of("lock");

  /** One set, for which all keys compete. */
  private final Holders holders = new Holders(0);

  private long version;

  private Revision put(Key key, boolean conditional) {
    var mutation = new Mutation(key, new byte[0], 1, ++version);
    holders.put(mutation, CLIENT, conditional, version);
    return mutation.revision();
  }

  @Test
  void writeUnderAnotherLeaderHasNoKnownHolder() {
    Revision own = put(LOCK, true);

    assertThat(holders.find(LOCK, own)).isEqualTo(new Holders.Holder(CLIENT, 1));
    assertThat(holders.find(LOCK, new Revision(2, own.version()))).isNull();
  }

  @Test
  void cacheEntriesRenewalsAndReleasedLocksEvictNoHolder() {
    Revision held = put(LOCK, true);
    for (int i = 0; i < 100; i++) {
      put(Key.of("cache/" + i), false);
      put(Key.of("renewed"), true);
      put(Key.of("brief/" + i), true);
      holders.remove(Key.of("brief/" + i));
    }

    assertThat(holders.find(LOCK, held)).isNotNull();
  }

  @Test
  void fullTableForgetsAHolderUntilItsNextRenewal() {
    Revision held = put(LOCK, true);
    for (int i = 0; i < 100; i++) {
      put(Key.of("other/" + i), true);
    }

    assertThat(holders.find(LOCK, held)).isNull();
    assertThat(holders.find(LOCK, put(LOCK, true))).isNotNull();
  }

  @Test
  void keptTimeToLiveDoesNotReviveTheHolderOfAnEarlierLeadership() {
    put(LOCK, true);
    var edit = new Mutation(LOCK, new byte[0], 3, 1);
    holders.keep(edit, new Revision(2, 1), edit.version());

    assertThat(holders.find(LOCK, edit.revision())).isNull();
  }
}
