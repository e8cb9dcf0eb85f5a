package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SpareArraysTest {

  private final AtomicLong contentBytes = new AtomicLong(1 << 20);
  private final SpareArrays spares = new SpareArrays(contentBytes::get);

  @Test
  void arrayIsReusedForItsLength() {
    byte[] array = new byte[100];
    spares.add(array);

    assertThat(spares.take(99)).hasSize(99);
    assertThat(spares.take(100)).isSameAs(array);
    assertThat(spares.sizeBytes()).isZero();
  }

  @Test
  void newKeyDropsTheArraysOnceTheValuesAreDeleted() {
    spares.add(new byte[1000]);
    assertThat(spares.sizeBytes()).isGreaterThan(1000);

    contentBytes.set(1000);

    assertThat(spares.take(3)).hasSize(3);
    assertThat(spares.sizeBytes()).isZero();
  }
}
