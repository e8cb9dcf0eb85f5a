package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FirstNodeTest {

  @Test
  void nodeWithoutSettingsSaysHowToRunItAlone() throws Exception {
    try (LocalNodes nodes = new LocalNodes()) {
      String url = nodes.start().url();

      assertThat(nodes.get(url + "/readyz").body())
          .contains("ROLE=leader")
          .doesNotContain("promote", "missing nodes");
      assertThat(nodes.send("POST", url + "/v1/promote?force=true", "").body())
          .contains("ROLE=leader");
    }
  }
}
