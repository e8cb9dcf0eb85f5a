package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ScheduleTest {

  @Test
  void firstRoundsHaveEveryStrainAndSeveralEach() {
    for (int seed = 0; seed < 100; seed++) {
      Schedule schedule = new Schedule("", new SplittableRandom(seed));
      List<StrainKind> drawn = new ArrayList<>();
      while (!schedule.isCovered()) {
        Set<StrainKind> round = schedule.next();
        assertThat(round).as("seed %d", seed).hasSizeGreaterThanOrEqualTo(3);
        drawn.addAll(round);
      }
      assertThat(drawn).as("seed %d", seed).containsExactlyInAnyOrder(StrainKind.values());
    }
  }

  @Test
  void anyStrainCanBeInTheFirstRound() {
    Set<StrainKind> drawn = EnumSet.noneOf(StrainKind.class);
    for (int seed = 0; seed < 30; seed++) {
      drawn.addAll(new Schedule("", new SplittableRandom(seed)).next());
    }
    assertThat(drawn).containsExactlyInAnyOrder(StrainKind.values());
  }

  @Test
  void selectedStrainsAreInEveryRound() {
    Schedule schedule = new Schedule("slow-disk,backups", new SplittableRandom(1));
    assertThat(schedule.next()).containsExactly(StrainKind.BACKUPS, StrainKind.SLOW_DISK);
    assertThat(schedule.isCovered()).isTrue();
    assertThat(schedule.next()).containsExactly(StrainKind.BACKUPS, StrainKind.SLOW_DISK);
  }
}
