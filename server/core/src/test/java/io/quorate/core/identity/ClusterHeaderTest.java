package io.quorate.core.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Revision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterHeaderTest {

  private static final ClusterIdentity RESTORED =
      new ClusterIdentity(-2, 900, new ClusterIdentity.Backup(0xab, new Revision(3, 40)), 800);

  @Test
  void textHasAllFieldsAndUnknownOnesAreIgnored() {
    var header = new ClusterHeader(RESTORED, 900, true, "http://n1:8080", ClientAccess.UNSPECIFIED);
    String text =
        "fffffffffffffffe;proposed=900;backup=ab;revision=3.40;first=800;entered=900;serving=1;to=http://n1:8080";
    assertThat(header.text()).isEqualTo(text);
    assertThat(ClusterHeader.parse(text + ";later=1")).contains(header);
  }

  @ParameterizedTest
  @EnumSource
  void clientAccessSurvivesTheText(ClientAccess access) {
    var header = new ClusterHeader(RESTORED, 900, true, "http://n1:8080", access);
    assertThat(ClusterHeader.parse(header.text())).contains(header);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "xyz", "1;proposed=", "1;backup=2", "1;backup=2;revision=3"})
  void malformedTextIsRefused(String text) {
    assertThat(ClusterHeader.parse(text)).isEmpty();
  }

  @Test
  void revisionsBetweenTheBackupAndTheRestoreAreLost() {
    assertThat(RESTORED.hasLost(new Revision(3, 40))).isFalse();
    assertThat(RESTORED.hasLost(new Revision(3, 41))).isTrue();
    assertThat(RESTORED.hasLost(new Revision(799, 1))).isTrue();
    assertThat(RESTORED.hasLost(new Revision(800, 1))).isFalse();
  }
}
