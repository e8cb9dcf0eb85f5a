package io.quorate.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class HoldersTest {
  private static final Client CLIENT = new Client("shop", "192.0.2.7", false);
  private static final Key LOCK = Key.of("lock");

  /** One set, for which all keys compete. */
  private final Holders holders = new Holders(0);

  private long version;

  private Revision put(Key key, boolean conditional) {
    var mutation = new Mutation(key, new byte[0], 1, ++version);
    holders.put(mutation, CLIENT, conditional, Holders.Tenure.BEGINS, version);
    return mutation.revision();
  }

  @Test
  void writeUnderAnotherLeaderHasNoKnownHolder() {
    Revision own = put(LOCK, true);

    assertThat(holders.find(LOCK, own)).isEqualTo(new Holders.Holder(CLIENT, 1, 1, true));
    assertThat(holders.find(LOCK, new Revision(2, own.version()))).isNull();
  }

  @Test
  void renewalsKeepTheTimeOfTheAcquisition() {
    put(LOCK, true);

    assertThat(write(1, CLIENT, Holders.Tenure.CONTINUES))
        .isEqualTo(new Holders.Holder(CLIENT, 2, 1, true));
    assertThat(write(1, CLIENT, Holders.Tenure.UNKNOWN))
        .isEqualTo(new Holders.Holder(CLIENT, 3, 1, true));
    assertThat(write(1, CLIENT, Holders.Tenure.BEGINS))
        .isEqualTo(new Holders.Holder(CLIENT, 4, 4, true));
  }

  @Test
  void acquisitionIsUnknownAfterAnotherEpochOrAnotherClientsValue() {
    var other = new Client("other", "10.0.0.9", false);
    put(LOCK, true);

    assertThat(write(3, CLIENT, Holders.Tenure.CONTINUES))
        .isEqualTo(new Holders.Holder(CLIENT, 2, 2, false));
    assertThat(write(3, other, Holders.Tenure.UNKNOWN))
        .isEqualTo(new Holders.Holder(other, 3, 3, false));
  }

  private Holders.Holder write(long epoch, Client client, Holders.Tenure tenure) {
    var mutation = new Mutation(LOCK, new byte[0], epoch, ++version);
    holders.put(mutation, client, true, tenure, version);
    return Objects.requireNonNull(holders.find(LOCK, mutation.revision()));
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
