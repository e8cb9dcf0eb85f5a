package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.AttributeCodec;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a value's lease is encoded and stored. */
final class LeasedEntriesTest {
  private static final Key KEY = Key.of("key");
  private static final Key LEASE = Key.of("lease");

  private static Mutation put(long version, Attributes attributes) {
    return new Mutation(KEY, new byte[1], 1, version, attributes);
  }

  private static ByteBuffer encode(Mutation mutation) {
    ByteBuffer bytes = ByteBuffer.allocate(MutationCodec.sizeBytes(mutation));
    MutationCodec.write(bytes, 0, mutation);
    return bytes;
  }

  @Test
  void leaseAndReceiptAreEncodedTogether() {
    var receipt =
        new Receipt(
            new RequestId.Text("id"),
            new Receipt.Fingerprint(1, 2),
            1,
            3,
            List.of(4L),
            List.of(),
            null);
    var attributes = new Attributes(2, 0, false, 0, receipt, false, LEASE, 0, false);
    assertThat(MutationCodec.readAttributes(encode(put(1, attributes)), 0)).isEqualTo(attributes);
  }

  @ParameterizedTest
  @ValueSource(shorts = {-1, 0, 4, 6})
  void wrongLengthOfALeaseIsRejected(short length) {
    ByteBuffer bytes = encode(put(1, Attributes.leased(1, LEASE)));
    bytes.putShort(bytes.limit() - AttributeCodec.leaseBytes(LEASE), length);
    assertThatThrownBy(() -> MutationCodec.read(bytes, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void leaseTakesMemoryUntilTheKeyIsDetached() {
    Store store = new Store(HeapRegions.NONE);
    store.apply(put(1, Attributes.NONE));
    long plainBytes = store.sizeBytes();
    Mutation attach = put(2, Attributes.leased(1, LEASE));
    long growthBytes = store.growthBytes(List.of(attach));
    store.apply(attach);
    assertThat(store.sizeBytes() - plainBytes).isPositive().isEqualTo(growthBytes);
    assertThat(store.leases().keys(LEASE)).containsExactly(KEY);
    store.apply(put(3, Attributes.NONE));
    assertThat(store.sizeBytes()).isEqualTo(plainBytes);
    assertThat(store.leases().isEmpty()).isTrue();
  }

  @Test
  void slowReaderDoesNotJudgeAValueByALaterLease() {
    Store store = new Store(HeapRegions.NONE);
    store.setLeaderEpoch(2);
    store.apply(put(2, Attributes.leased(1, LEASE)));
    Entry read = store.confirmed(KEY);
    store.apply(new Mutation(LEASE, new byte[0], 1, 5, Attributes.expiring(1, 100)));
    assertThat(Presence.of(store, KEY, read, 0)).as("renewed").isEqualTo(Presence.PRESENT);
    store.apply(new Mutation(KEY, null, 1, 3));
    assertThat(Presence.of(store, KEY, read, 0)).isEqualTo(Presence.UNDECIDED);
  }
}
