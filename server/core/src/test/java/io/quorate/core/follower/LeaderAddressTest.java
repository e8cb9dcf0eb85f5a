package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.view.LeaderAddress;
import org.junit.jupiter.api.Test;

final class LeaderAddressTest {

  @Test
  void switchToTlsIsNotAnAddressChange() {
    LeaderAddress encrypted = new LeaderAddress("https://proxy/path", "https://n1:8080");

    assertThat(encrypted.differsFrom("http://n1:8080")).isFalse();
    assertThat(encrypted.differsFrom("https://n1:8080")).isFalse();
    assertThat(encrypted.differsFrom("https://n1:8081")).isTrue();
    assertThat(new LeaderAddress("http://n1", null).differsFrom("http://n2")).isFalse();
  }
}
