package io.quorate.peer.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.quorate.access.Secrets;
import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.compare.Digest;
import io.quorate.core.compare.Fingerprint;
import io.quorate.core.compare.Range;
import io.quorate.core.compare.RangeReply;
import io.quorate.core.compare.RangeRequest;
import io.quorate.core.compare.Standing;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.replication.AlteredBodies;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The messages of a comparison. */
final class ComparisonFormatTest {

  private static final Leadership LEADERSHIP = new Leadership(3, -9);
  private static final ProcessIdentity PROCESS = new ProcessIdentity(4, -5);
  private static final Key KEY = Key.of("k");

  @Test
  void requestIsReadAsItWasWritten() {
    var request =
        new RangeRequest(
            LEADERSHIP, 7, new Range(Key.of(""), KEY, 100, new Revision(3, 8)), List.of(1L, -2L));
    assertRoundTrip(request, ComparisonFormat.write(request), ComparisonFormat::readRequest);
  }

  @Test
  void replyKeepsACorruptRevision() {
    Digest digest = new Digest();
    digest.add(Secrets.sha256().digest(), 2);
    var reply =
        new RangeReply(
            PROCESS,
            7,
            KEY,
            digest,
            BitSet.valueOf(new long[] {1, 0, 0, Long.MIN_VALUE}),
            List.of(new Fingerprint(KEY, new Revision(3, -1), 11)));
    assertRoundTrip(
        reply, ComparisonFormat.write(reply), body -> ComparisonFormat.readReply(body, 7));
  }

  @ParameterizedTest
  @EnumSource
  void verdictIsReadAsItWasWritten(Standing standing) {
    var verdict =
        new Verdict(LEADERSHIP, PROCESS, standing, new DifferingKeys(1, List.of(KEY)), true);
    assertRoundTrip(verdict, ComparisonFormat.write(verdict), ComparisonFormat::readVerdict);
  }

  private static void assertRoundTrip(
      Object message, ByteBuf body, Function<ByteBuf, Object> reader) {
    assertThat(reader.apply(body.copy())).usingRecursiveComparison().isEqualTo(message);
    AlteredBodies.expectCutsRefused(body, reader);
    AlteredBodies.expectReadOrRefused(body, reader);
  }
}
