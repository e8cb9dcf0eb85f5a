package io.quorate.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ZoneSettingsTest {

  private static final ZoneSettings BEFORE = new ZoneSettings(2, "east");

  @Test
  void moreZonesOrAnotherPreferredZoneAddARequirement() {
    assertThat(new ZoneSettings(3, "east").addsTo(BEFORE)).isTrue();
    assertThat(new ZoneSettings(1, "west").addsTo(BEFORE)).isTrue();
  }

  @Test
  void keepingOrDroppingASettingAddsNone() {
    assertThat(BEFORE.addsTo(BEFORE)).isFalse();
    assertThat(new ZoneSettings(1, "").addsTo(BEFORE)).isFalse();
  }
}
