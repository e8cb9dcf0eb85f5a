package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands on the page reach this playground, and no other cluster on the usual ports. */
final class PageFilesTest {

  @Test
  void labSheetHasThePortsOfTheNodes() {
    assertThat(PageFiles.labSheet(List.of(9000, 9001, 9002)))
        .contains(":9000/v1/kv/$key", ":9001/v1/kv/$key", ":[9000-9002]/v1/kv/race")
        .doesNotContain("808");
  }
}
