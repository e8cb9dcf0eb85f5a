package io.quorate.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState.Ancestor;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where the lineages of two states fork. */
final class EpochStateTest {
  private static Ancestor ancestor(long epoch, long through) {
    return new Ancestor(new Leadership(epoch, 7), through);
  }

  private static EpochState state(long epoch, Ancestor... ancestors) {
    return new EpochState(new Leadership(epoch, 7), 0, false, false, List.of(ancestors));
  }

  @Test
  void branchesForkWhereTheFirstHasLeftTheirLastCommonAncestor() {
    EpochState one = state(3, ancestor(2, 20), ancestor(1, 5));
    EpochState other = state(5, ancestor(4, 30), ancestor(2, 10), ancestor(1, 5));
    assertThat(one.forkFrom(other)).isEqualTo(other.forkFrom(one)).isEqualTo(new Revision(2, 10));
  }

  @Test
  void abandonedStateIsRecognisedByItsEpoch() {
    EpochState abandoned = state(2, ancestor(1, 5)).abandoned();
    assertThat(abandoned.forkFrom(state(3, ancestor(2, 9), ancestor(1, 5))))
        .isEqualTo(new Revision(2, 9));
    assertThat(abandoned.forkFrom(state(3, ancestor(1, 4)))).isEqualTo(new Revision(1, 4));
  }

  @Test
  void unbrokenLineageEndsAtARestoreAForcedPromotionOrALostState() {
    EpochState plain = state(3, ancestor(2, 20), ancestor(1, 5));
    assertThat(plain.unbrokenLineage(30, 0))
        .containsExactly(ancestor(3, 30), ancestor(2, 20), ancestor(1, 5));
    assertThat(plain.unbrokenLineage(30, 2)).containsExactly(ancestor(3, 30), ancestor(2, 20));
    Ancestor forced = new Ancestor(new Leadership(2, 7).asForced(), 20);
    assertThat(state(3, forced, ancestor(1, 5)).unbrokenLineage(30, 0))
        .containsExactly(ancestor(3, 30), forced);
    Ancestor lost = new Ancestor(new Leadership(2, 0), 20);
    assertThat(state(3, lost).unbrokenLineage(30, 0)).containsExactly(ancestor(3, 30));
  }

  @Test
  void unbrokenLineageEndsWhereANodeWasKnownToDiffer() {
    Ancestor successor = new Ancestor(new Leadership(2, 7).asAfterDivergence(), 20);
    EpochState later = state(3, successor, ancestor(1, 5));
    assertThat(later.unbrokenLineage(30, 0)).containsExactly(ancestor(3, 30), successor);
    assertThat(later.wasForcedAfter(0)).isFalse();
  }

  @Test
  void stateThatBeganEmptySharesNothing() {
    assertThat(state(1).forkFrom(state(9))).isEqualTo(Revision.NONE);
  }

  @Test
  void forkIsUnknownBeyondTheRememberedAncestors() {
    Ancestor[] ancestors = new Ancestor[EpochState.MAX_ANCESTORS];
    Arrays.setAll(ancestors, age -> ancestor(99 - age, 5));
    assertThat(state(1).forkFrom(state(100, ancestors))).isNull();
  }
}
