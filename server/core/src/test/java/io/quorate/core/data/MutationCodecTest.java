package io.quorate.core.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MutationCodecTest {

  private static final Receipt RECEIPT =
      new Receipt(
          new RequestId.Text("a-key"),
          new Receipt.Fingerprint(-3, Long.MAX_VALUE),
          1000,
          1_800_000_000_123L);
  private static final List<Attributes> ALL =
      List.of(
          Attributes.NONE,
          new Attributes(63, 1_800_000_000_000L, false, 0, null, false),
          new Attributes(2, 0, true, 0, null, false),
          new Attributes(1, 0, false, 999, null, false),
          new Attributes(0, 7, false, 0, RECEIPT, false),
          new Attributes(0, 0, false, 0, RECEIPT, true),
          new Attributes(
              0,
              0,
              false,
              0,
              new Receipt(
                  RECEIPT.id(),
                  RECEIPT.fingerprint(),
                  2,
                  1,
                  List.of(Long.MIN_VALUE, 7L),
                  List.of(),
                  null),
              false,
              Key.of("lease"),
              0,
              false),
          new Attributes(1, 0, false, 3, null, false, null, 0, true),
          Attributes.expiring(1, 7, 10_000),
          new Attributes(
              1,
              7,
              false,
              0,
              new Receipt(RECEIPT.id(), RECEIPT.fingerprint(), 1, 1, List.of(3L), List.of(), null),
              false,
              null,
              5,
              false));

  @Test
  void gracePeriodThatIsOutOfRangeOrLacksAnExpiryTimeIsRejected() {
    for (Attributes malformed :
        List.of(
            new Attributes(1, 0, false, 1, null, false, null, 5, false),
            Attributes.expiring(1, 7, -5),
            Attributes.expiring(1, 7, Long.MAX_VALUE))) {
      ByteBuffer bytes = ByteBuffer.allocate(100);
      MutationCodec.write(bytes, 0, with(malformed));
      assertThatThrownBy(() -> MutationCodec.read(bytes, 0)).hasMessageContaining("grace period");
    }
  }

  @Test
  void consecutiveMutationsAreReadAsWritten() {
    ByteBuffer bytes = ByteBuffer.allocate(2_000);
    int at = 3;
    for (Attributes attributes : ALL) {
      Mutation mutation = with(attributes);
      MutationCodec.write(bytes, at, mutation);
      assertThat(MutationCodec.sizeBytes(bytes, at)).isEqualTo(MutationCodec.sizeBytes(mutation));
      at += MutationCodec.sizeBytes(mutation);
    }
    at = 3;
    for (Attributes attributes : ALL) {
      Mutation read = MutationCodec.read(bytes, at);
      assertThat(read.attributes()).isEqualTo(attributes);
      assertThat(read.key()).isEqualTo(Key.of("k"));
      assertThat(read.revision()).isEqualTo(new Revision(2, 9));
      at += MutationCodec.sizeBytes(bytes, at);
    }
    assertThat(bytes.position()).isZero();
  }

  @Test
  void plainMutationHasNoAttributeBytes() {
    Mutation plain = with(Attributes.NONE);
    assertThat(MutationCodec.sizeBytes(plain)).isEqualTo(MutationCodec.HEADER_BYTES + 1);
  }

  @Test
  void longestAttributesFitTheStatedOverhead() {
    String longest = "x".repeat(Receipt.MAX_ID_LENGTH);
    Receipt receipt = new Receipt(new RequestId.Text(longest), RECEIPT.fingerprint(), 1, 1);
    Mutation largest = with(new Attributes(1, 1, false, 0, receipt, false));
    assertThat(MutationCodec.sizeBytes(largest)).isEqualTo(MutationCodec.MAX_OVERHEAD_BYTES + 1);
    ByteBuffer bytes = ByteBuffer.allocate(MutationCodec.sizeBytes(largest));
    MutationCodec.write(bytes, 0, largest);
    assertThat(MutationCodec.read(bytes, 0).attributes()).isEqualTo(largest.attributes());
  }

  @Test
  void attributesOfWrongLengthAreRefused() {
    ByteBuffer bytes = ByteBuffer.allocate(200);
    AttributeCodec.write(bytes, 0, ALL.get(4));
    int size = AttributeCodec.sizeBytes(ALL.get(4));
    assertThat(AttributeCodec.read(bytes, 0, size, Key.of("k"))).isEqualTo(ALL.get(4));
    for (int other = 0; other < size; other++) {
      int length = other;
      assertThatThrownBy(() -> AttributeCodec.read(bytes, 0, length, Key.of("k")))
          .as("%s bytes", length)
          .isInstanceOf(RuntimeException.class);
    }
    assertThatThrownBy(() -> AttributeCodec.read(bytes, 0, size + 1, Key.of("k")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static Mutation with(Attributes attributes) {
    return new Mutation(Key.of("k"), null, 2, 9, attributes);
  }
}
