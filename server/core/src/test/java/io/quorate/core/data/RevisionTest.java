package io.quorate.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RevisionTest {

  @Test
  void revisionIsParsedFromItsText() {
    Revision revision = new Revision(3, Long.MAX_VALUE);
    assertThat(Revision.parse(revision.toString())).contains(revision);
    assertThat(Revision.parse("0.0")).contains(Revision.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ".",
        "1",
        "1.",
        ".1",
        "-1.2",
        "1.-2",
        "+1.2",
        "1.2.3",
        "1 .2",
        "a.b",
        "1.2x",
        "٣.١",
        "9223372036854775808.1",
        "1.9223372036854775808"
      })
  void malformedRevisionIsRefused(String text) {
    assertThat(Revision.parse(text)).isEmpty();
  }

  @Test
  void higherEpochWinsRegardlessOfVersion() {
    assertThat(new Revision(2, 1)).isGreaterThan(new Revision(1, 99));
    assertThat(new Revision(2, 2)).isGreaterThan(new Revision(2, 1));
    assertThat(Revision.newer(1, 1, 1, 1)).isFalse();
  }
}
