package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FsyncTest {

  @Test
  void eachPolicyDescribesWhatItMayLose() {
    assertThat(Fsync.ALWAYS.mayLose()).startsWith("nothing");
    assertThat(Fsync.interval(50_000_000).mayLose()).contains("50 ms");
    assertThat(Fsync.NEVER.mayLose()).contains("machine stops");
  }
}
