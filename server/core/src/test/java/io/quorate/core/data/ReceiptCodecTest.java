package io.quorate.core.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ReceiptCodecTest {

  private static final Key KEY = Key.of("k");
  private static final Key INTERNAL = new Key(new byte[] {(byte) 0xfe});
  private static final ItemDigests DIGESTS = new ItemDigests(-9, new int[] {1, 0, -3});

  /** The receipt of a list of three items. */
  private static Receipt ofList(
      int mutations, List<Long> sums, List<Integer> skipped, @Nullable ItemDigests digests) {
    var fingerprint = new Receipt.Fingerprint(0, 5).asList(3);
    return new Receipt(new RequestId.Text("a"), fingerprint, mutations, 6, sums, skipped, digests);
  }

  private static ByteBuffer encode(Receipt receipt) {
    ByteBuffer bytes = ByteBuffer.allocate(ReceiptCodec.sizeBytes(receipt));
    ReceiptCodec.write(bytes, 0, receipt);
    return bytes;
  }

  private static Receipt decoded(Receipt receipt, Key key) {
    ByteBuffer bytes = encode(receipt);
    return ReceiptCodec.read(bytes, 0, bytes.limit(), receipt.itemDigests() != null, key);
  }

  @Test
  void sumsSkippedItemsAndDigestsAreToldApart() {
    for (Receipt receipt :
        List.of(
            ofList(3, List.of(), List.of(), DIGESTS),
            ofList(3, List.of(0L, 1L, 2L), List.of(), null),
            ofList(2, List.of(1L), List.of(1), DIGESTS),
            ofList(1, List.of(0L), List.of(1, 2), null))) {
      assertThat(decoded(receipt, KEY)).isEqualTo(receipt);
    }
    Receipt allSkipped = ofList(1, List.of(), List.of(0, 1, 2), null);
    assertThat(decoded(allSkipped, INTERNAL)).isEqualTo(allSkipped);
  }

  @Test
  void listWithoutDigestsHasTheReleasedEncoding() {
    assertThat(HexFormat.of().formatHex(encode(ofList(2, List.of(7L), List.of(1), null)).array()))
        .isEqualTo(
            "0000000000000005"
                + "8722191a02d60fac"
                + "0002"
                + "0000000000000006"
                + "0161"
                + "0000000000000007"
                + "0000000000000001");
  }

  @Test
  void batchWhoseFingerprintLooksLikeAListKeepsItsSums() {
    Receipt batch = ofList(1, List.of(Long.MAX_VALUE), List.of(), null);
    assertThat(decoded(batch, KEY)).isEqualTo(batch);
  }

  @Test
  void truncatedDigestsAreRefused() {
    ByteBuffer bytes = encode(ofList(3, List.of(), List.of(), DIGESTS));
    for (int length = 0; length < bytes.limit(); length++) {
      int end = length;
      assertThatThrownBy(() -> ReceiptCodec.read(bytes, 0, end, true, KEY))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
