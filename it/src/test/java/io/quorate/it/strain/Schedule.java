package io.quorate.it.strain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** Draws the strains of each round. The first four rounds together have every strain. */
final class Schedule {

  /** One of the first rounds: strains that all retain large values in a full heap. */
  private static final Set<StrainKind> MOST_MEMORY =
      Set.of(
          StrainKind.FULL_STORE,
          StrainKind.STALLED_WATCHES,
          StrainKind.BACKUPS,
          StrainKind.LARGE_VALUES);

  /** Another of them: forwarded writes wait for a node that never acknowledges them. */
  private static final Set<StrainKind> BLOCKED_FORWARDER =
      Set.of(StrainKind.FORWARDING, StrainKind.HUNG_DISK, StrainKind.STALLED_READERS);

  private static final int MIN_STRAINS = 3;
  private static final int MAX_STRAINS = 7;

  private final SplittableRandom random;

  /** The strains of every round; empty if they are drawn. */
  private final Set<StrainKind> selected = EnumSet.noneOf(StrainKind.class);

  /** The first rounds, as far as they have not been returned yet. */
  private final List<Set<StrainKind>> covering = new ArrayList<>();

  /**
   * @param selection names of strains, separated by commas; empty for all
   */
  Schedule(String selection, SplittableRandom random) {
    this.random = random;
    if (selection.isEmpty()) {
      dealAllStrains();
    } else {
      Arrays.stream(selection.split(",", -1)).map(StrainKind::parse).forEach(selected::add);
      covering.add(selected);
    }
  }

  private void dealAllStrains() {
    List<StrainKind> others = shuffled();
    for (Set<StrainKind> fixed : List.of(MOST_MEMORY, BLOCKED_FORWARDER)) {
      others.removeAll(fixed);
      covering.add(EnumSet.copyOf(fixed));
    }
    int rounds = others.size() / MIN_STRAINS;
    for (int round = 0; round < rounds; round++) {
      int from = others.size() * round / rounds;
      int to = others.size() * (round + 1) / rounds;
      covering.add(EnumSet.copyOf(others.subList(from, to)));
    }
    Collections.shuffle(covering, new Random(random.nextLong()));
  }

  /** Whether each strain has been in a round. */
  boolean isCovered() {
    return covering.isEmpty();
  }

  Set<StrainKind> next() {
    if (!covering.isEmpty()) {
      return covering.remove(0);
    }
    if (!selected.isEmpty()) {
      return selected;
    }
    return EnumSet.copyOf(shuffled().subList(0, random.nextInt(MIN_STRAINS, MAX_STRAINS + 1)));
  }

  private List<StrainKind> shuffled() {
    List<StrainKind> kinds = new ArrayList<>(List.of(StrainKind.values()));
    Collections.shuffle(kinds, new Random(random.nextLong()));
    return kinds;
  }
}
